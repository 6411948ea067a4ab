/** The screens of a group's phone, one for each phase of the game. */

import { element } from "./dom.js";
import { capitalize, formatPoints, joinNames, toSentence } from "./format.js";
import { newsList } from "./widgets.js";

/** @import { Advice, Card, OwnRole, PhoneView, Role, Seat } from "./types.js" */

/**
 * @typedef {object} CardChoice
 * @property {string | null} selected The card that is highlighted.
 * @property {string | null} played The card that was sent or is being sent.
 * @property {boolean} isSending
 * @property {(card: string) => void} onSelect
 * @property {(card: string) => void} onPlay
 */

/** Points at which a bar reaches its full length. */
const FULL_BAR_POINTS = 12;

/**
 * Create the screen on which a group chooses a seat, or joins one with its key.
 * @param {Seat[]} seats
 * @param {(seat: string) => void} onTakeSeat
 * @param {(key: string) => void} onEnterKey
 */
export function seatChoiceScreen(seats, onTakeSeat, onEnterKey) {
  const items = seats.map((seat) => {
    const button = element(
      "button",
      { id: `seat-${seat.seat}`, disabled: !seat.available, onclick: () => onTakeSeat(seat.seat) },
      element("b", {}, capitalize(seat.name)),
      element("small", {}, describeAvailability(seat)),
    );
    return element("li", {}, button);
  });

  /** @param {SubmitEvent} event */
  const submitKey = (event) => {
    event.preventDefault();
    onEnterKey(/** @type {HTMLInputElement} */ (document.getElementById("key")).value);
  };
  return [
    element("h1", { class: "headline" }, "Who are you?"),
    element("p", { class: "more" }, "One phone for each group."),
    element("ul", { class: "seats" }, items),
    element(
      "form",
      { class: "key", onsubmit: submitKey },
      element("label", { for: "key" }, "A second phone for your group? Type the key that the first one shows."),
      element("input", { id: "key", autocomplete: "off", autocapitalize: "off", spellcheck: "false", required: true }),
      element("button", {}, "Join"),
    ),
  ];
}

/**
 * Describe whether a seat can be taken.
 * @param {Seat} seat
 */
function describeAvailability({ taken, asleep, available }) {
  if (!asleep) return taken ? "taken" : "free";
  return available ? "free, its phone is asleep" : "taken, asleep";
}

/**
 * Create the section that states a group's goal and score components.
 * @param {Role} role
 */
function goalSection(role) {
  const components = joinNames(role.bars.map((name) => (name === role.double ? `${name} (twice)` : name)));
  return element(
    "section",
    { class: "goal" },
    element("h2", {}, "Your goal"),
    element("p", {}, toSentence(role.goal)),
    element("p", {}, element("b", {}, "What counts: "), `${components}.`),
  );
}

/**
 * Create the note that gives the key for a second phone.
 * @param {OwnRole} role
 */
function secondPhoneNote(role) {
  return element("p", { class: "small" }, "A second phone joins with the key ", element("code", {}, role.key), ".");
}

/**
 * Create the screen that a seated group sees before the game begins.
 * @param {OwnRole} role
 * @param {() => void} onLeave
 */
export function lobbyScreen(role, onLeave) {
  return [
    element("h1", { class: "headline" }, element("small", {}, "You are"), " ", element("b", {}, role.name)),
    goalSection(role),
    element("p", { class: "more" }, "Your teacher will begin soon."),
    secondPhoneNote(role),
    element("p", {}, element("button", { id: "leave", onclick: onLeave }, "Choose another seat")),
  ];
}

/**
 * Create the bars that show a card's effect on each score component: gains to the right, losses to the left.
 * @param {Role} role
 * @param {number[]} points
 */
function effectBars(role, points) {
  const bars = role.bars.map((name, index) => {
    const value = points[index];
    const label = formatPoints(value);
    let direction = "";
    let length = 0;
    if (label !== "0") {
      direction = value > 0 ? "good" : "bad";
      length = Math.min(Math.sqrt(Math.abs(value) / FULL_BAR_POINTS), 1) * 50;
    }
    return element(
      "span",
      { class: direction },
      element("span", {}, name, name === role.double && element("b", {}, " ×2")),
      element("b", {}, label),
      element("i", { style: `--size: ${length.toFixed(0)}%` }),
    );
  });
  return element("span", { class: "bars" }, bars);
}

/**
 * Create the radio button of a card.
 * @param {Card} card
 * @param {HTMLElement | undefined} bars
 * @param {CardChoice} choice
 */
function cardOption({ card, title, text, warning }, bars, choice) {
  return element(
    "label",
    { class: "card" },
    element("input", {
      type: "radio",
      name: "card",
      id: `card-${card}`,
      checked: card === choice.selected,
      "aria-labelledby": `title-${card}`,
      "aria-describedby": `about-${card}`,
      onchange: () => choice.onSelect(card),
    }),
    element("b", { id: `title-${card}` }, title),
    element(
      "span",
      { id: `about-${card}` },
      text && element("span", { class: "text" }, text, warning && [" ", element("strong", {}, warning)]),
      bars,
    ),
  );
}

/**
 * Return the title of a card in quotation marks.
 * @param {Card[]} cards
 * @param {string} id
 */
function quoteTitle(cards, id) {
  return `“${cards.find(({ card }) => card === id)?.title}”`;
}

/**
 * Create the section with the ministry's advice, or a placeholder while it is computed.
 * @param {PhoneView} view
 */
function adviceSection({ advice, cards }) {
  const recommendation = advice
    ? ["It advises ", element("b", {}, quoteTitle(cards, advice.best)), ". ", toSentence(advice.because)]
    : "It is working out what each card would mean …";
  return element(
    "section",
    { class: "advice", "aria-live": "polite" },
    element("h2", {}, "Your ministry"),
    element("p", {}, recommendation),
    advice?.deal && element("p", { class: "deal" }, element("b", {}, "A deal to try. "), toSentence(advice.deal)),
  );
}

/**
 * Create the list of the great powers' cards that would affect the group, or null if none would.
 * @param {Advice} advice
 * @param {Seat[]} seats
 */
function powerCardList(advice, seats) {
  const effects = advice.others.filter(({ points }) => formatPoints(points) !== "0");
  if (!effects.length) return null;
  const items = effects.map((effect) => {
    const power = seats.find(({ seat }) => seat === effect.seat)?.name ?? effect.seat;
    const description = element(
      "span",
      {},
      element("b", {}, capitalize(power)),
      `: “${effect.title}”`,
      effect.when && element("small", {}, ` ${effect.when}`),
    );
    const points = element("b", {}, formatPoints(effect.points));
    return element("li", { class: effect.points > 0 ? "good" : "bad" }, description, points);
  });
  const summary = element("summary", {}, "What the great powers can do to you");
  return element("details", { id: "others" }, summary, element("ul", {}, items));
}

/**
 * Create the button that plays the selected card, or the status of the card that was played.
 * @param {Card[]} cards
 * @param {CardChoice} choice
 */
function playControl(cards, { selected, played, isSending, onPlay }) {
  if (selected && selected !== played) {
    const attributes = { id: "play", class: "play", onclick: () => onPlay(selected) };
    return element("button", attributes, `Play ${quoteTitle(cards, selected)}`);
  }
  if (!played) return element("p", { role: "status" }, "Talk to the others. Then choose a card.");
  const title = quoteTitle(cards, played);
  if (isSending) return element("p", { role: "status" }, `Sending ${title} …`);
  return element("p", { role: "status" }, element("b", {}, `You play ${title}.`), " You can still change it.");
}

/**
 * Create the screen on which a group chooses its card.
 * @param {PhoneView} view
 * @param {OwnRole} role
 * @param {CardChoice} choice
 */
export function decisionScreen(view, role, choice) {
  const { event, cards, advice } = view;
  const options = cards.map((card, index) => {
    // Effects are measured against the first card, so it has no bars.
    const points = index > 0 ? advice?.cards[card.card] : undefined;
    return cardOption(card, points && effectBars(role, points), choice);
  });
  const legend =
    "Numbers are points a year for your country, against the first card. " +
    "Blue with + is better, orange with \u2212 worse.";
  return [
    element("h1", { class: "headline" }, event.title),
    element("p", { class: "more" }, event.text),
    goalSection(role),
    adviceSection(view),
    element("fieldset", { class: "cards" }, element("legend", {}, "Your cards"), options),
    advice && element("p", { class: "small" }, legend),
    advice && powerCardList(advice, view.seats),
    secondPhoneNote(role),
    element("footer", {}, playControl(cards, choice)),
  ];
}

/**
 * Create the section that compares the group's score with the model's.
 * @param {Role} role
 * @param {number} lead Points a year.
 */
function scoreSection(role, lead) {
  const points = Math.abs(lead).toFixed(1);
  const benchmark = role.power ? "a government that keeps its course." : "the model would in your place.";
  const difference = element("b", {}, `${points} points a year ${lead > 0 ? "better" : "worse"}`);
  const comparison = points === "0.0" ? `As well as ${benchmark}` : [difference, ` than ${benchmark}`];
  return element("section", {}, element("h2", {}, "How you are doing"), element("p", {}, comparison));
}

/**
 * Create the screen with the results of a round.
 * @param {PhoneView} view
 * @param {OwnRole} role
 */
export function resultScreen({ headlines, said, lead, round, rounds }, role) {
  const [topStory, ...otherStories] = headlines;
  const move = said.find(({ seat }) => seat === role.seat);
  return [
    element("h1", { class: "headline" }, topStory?.text ?? "Three quiet years"),
    topStory?.why && element("p", { class: "more" }, toSentence(topStory.why)),
    newsList(otherStories),
    move &&
      element(
        "section",
        {},
        element("h2", {}, "What you did"),
        element("p", {}, toSentence(`${role.name} ${move.said}`)),
        !move.played && element("p", {}, element("b", {}, "No card arrived in time, so the model played for you.")),
      ),
    lead != null && scoreSection(role, lead),
    element("p", { class: "small" }, round + 1 < rounds ? "The next round begins soon." : "That was the last round."),
  ];
}

/**
 * Create the screen that links to the debrief.
 * @param {PhoneView} view
 */
export function debriefScreen({ years: [, lastYear] }) {
  const download = `our-world-${lastYear}.html`;
  return [
    element("h1", { class: "headline" }, `It is ${lastYear}.`),
    element("p", { class: "more" }, "Was it luck, or judgement?"),
    element("p", {}, element("a", { class: "play", href: "/debrief" }, "See what became of your world")),
    element("p", {}, element("a", { href: "/debrief", download }, "Keep the page on this phone")),
  ];
}
