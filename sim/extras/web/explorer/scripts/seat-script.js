/** The script of the single-player game: three decisions for one country, and the scenario that they lead to. */

import { countryNames, data, lastYear } from "./data.js";
import { joinNames, joinSentences, message } from "./messages.js";
import { createDraft, findCondition, findPolicy, getSimulatedValue, getStartYear } from "./scenario.js";
import { toTranslatableString } from "./translation.js";

/** @import { Phrase, Policy, Scenario, ScenarioDraft } from "./types.js" */

/**
 * @typedef {object} Decision
 * @property {number} year
 * @property {number} resultYear The year up to which its result is reported.
 * @property {string} title
 * @property {string} headline Text between asterisks is emphasised.
 * @property {string} description Empty if it depends on the scenario or the country.
 * @property {Record<string, {label: string, detail: Phrase}>} options By the letter that stands for it in links.
 */

/** @type {Decision[]} */
export const DECISIONS = [
  {
    year: 2027,
    resultYear: 2029,
    title: "The pact",
    headline: "Washington offers you *an Asian NATO*.",
    description: "",
    options: {
      s: { label: "Sign", detail: "Your parliament still has to agree." },
      r: { label: "Refuse", detail: "You stay outside the pact." },
    },
  },
  {
    year: 2030,
    resultYear: 2032,
    title: "The boycott",
    headline: "Beijing *shuts out a quarter* of what you sell to China.",
    description: "It will open again in 2035, or as soon as you stand between the two powers.",
    options: {
      h: { label: "Hold", detail: "You bear the loss while you side with the US." },
      b: { label: "Give in", detail: joinSentences("Trade returns.", "The ties to America go.") },
    },
  },
  {
    year: 2033,
    resultYear: 2035,
    title: "The retreat",
    headline: "America takes *half of its forces* out of Asia.",
    description: "",
    options: {
      a: { label: "Arm", detail: "Defence is to take 3.5% of GDP." },
      t: { label: "Save", detail: "You set no new target for defence." },
    },
  },
];

/**
 * The card of the boycott for a country that does not side with the US. An embargo hits only those that do.
 * @type {Decision}
 */
const BOYCOTT_THREAT = {
  ...DECISIONS[1],
  headline: "Beijing *threatens to shut out a quarter* of what you sell to China.",
  description: "Until 2035, it does so whenever you side with the US.",
  options: {
    h: { label: "Hold", detail: "You stay free to turn to the US." },
    b: { label: "Give in", detail: "You stand between the two powers for good." },
  },
};

/** A country hosts US forces if it has this many thousand troops. Most have only a few dozen guards and advisers. */
const MIN_HOSTED_TROOPS = 1;

/** The final chance of holding out is the mean from this year on, when all decisions have taken effect. */
export const FIRST_SCORED_YEAR = 2035;

/** The countries that are invited, with the player's, if the scenario has no pact. */
const DEFAULT_FOUNDERS = ["AUS", "JPN", "PHL"];

/** Every complete sequence of choices. */
export const ALL_PATHS = ["sha", "sht", "sba", "sbt", "rha", "rht", "rba", "rbt"];

/**
 * The label of each choice within a list such as "Sign, hold, arm".
 * @type {Record<string, string>}
 */
export const LIST_LABELS = { s: "Sign", r: "Refuse", h: "hold", b: "give in", a: "arm", t: "save" };

/**
 * The capital of some countries, and a remark for each decision.
 * @type {Record<string, {capital: string, remarks: Phrase[]} | undefined>}
 */
const BRIEFINGS = {
  JPN: {
    capital: "Tokyo",
    remarks: [
      "Your constitution allows you to fight for others only if your own survival is at stake.",
      "Toyota, Sony and Panasonic call the prime minister.",
      joinSentences("Okinawa has asked for it for thirty years.", "Now you wonder."),
    ],
  },
  KOR: {
    capital: "Seoul",
    remarks: [
      "You would have to defend Japan, too.",
      "In 2017 one battery of missiles was enough for a boycott.",
      "Seven in ten of your people want a bomb of their own.",
    ],
  },
  PHL: {
    capital: "Manila",
    remarks: [
      "Chinese ships block your soldiers on a rusting wreck, month after month.",
      "Bananas rot on the piers of Davao, as in 2012.",
      "The bases that you opened stand half empty.",
    ],
  },
  AUS: {
    capital: "Canberra",
    remarks: [
      "Submarines are on order, and Beijing buys your iron.",
      "Wine, barley and coal have been through this before.",
      "Darwin is quiet.",
    ],
  },
  TWN: {
    capital: "Taipei",
    remarks: [
      "Nobody has offered you a treaty since 1979.",
      "Your factories on the other side stand still.",
      "The strait is 130 kilometres wide.",
    ],
  },
};

/**
 * Return a country's capital, or its name if the script has no capital for it.
 * @param {string} country
 */
export function getCapital(country) {
  return BRIEFINGS[country]?.capital ?? countryNames()[country];
}

/**
 * Return the card of a decision, with a remark. Countries without a briefing get one from the scenario's values.
 * @param {Scenario} base
 * @param {string} country
 * @param {number} decisionIndex
 * @param {boolean} sidesWithHub Whether the country sides with the US before the decision, in most runs.
 * @returns {{headline: Phrase, text: Phrase, options: Decision["options"]}}
 */
export function describeCard(base, country, decisionIndex, sidesWithHub) {
  /** @param {string} name */
  const getValue = (name) => {
    const path = `countries.${country}.${name}`;
    return path in data.controls.numbers ? getSimulatedValue(base, path) : undefined;
  };
  const { headline, description, options } =
    decisionIndex === 1 && !sidesWithHub ? BOYCOTT_THREAT : DECISIONS[decisionIndex];
  // The briefings are written for a country on the US side.
  const remark = sidesWithHub ? BRIEFINGS[country]?.remarks[decisionIndex] : undefined;

  if (decisionIndex === 0) {
    const offer = describePactOffer(base, country);
    const opinion = message(
      "{share}% of your people see China unfavourably, and you think it {trust}% likely that the US keeps its promises.",
      { share: Math.round(getValue("challenger_unfavourable") ?? 50), trust: Math.round(100 * getValue("hub_trust")) },
    );
    return { headline: offer.headline, text: joinSentences(offer.terms, remark ?? opinion), options };
  }
  if (decisionIndex === 1) {
    const share = Math.round(getValue("export_share_challenger"));
    const exports = message("{share}% of your exports go to China.", { share });
    return { headline, text: joinSentences(description, remark ?? exports), options };
  }
  const hasForces = !isWithdrawn(base, "commitment", country);
  const hasLostTroops = isWithdrawn(base, "troop_change", country);
  let consequence = hasForces ? "It has less with which to deter China." : "";
  if (!hasLostTroops && getValue("hub_troops") >= MIN_HOSTED_TROOPS) {
    consequence = "Half of its troops on your soil go home too.";
  }
  return {
    headline: hasForces ? headline : "America has *no forces left* for Asia.",
    text: joinSentences(consequence, hasLostTroops ? "" : (remark ?? "")),
    options,
  };
}

/**
 * Return whether a scenario leaves no US forces for the region, or no troops in a country, at the time of the retreat.
 * @param {Scenario} base
 * @param {"commitment" | "troop_change"} type The policy that cuts them.
 * @param {string} country
 */
function isWithdrawn({ policies = [] }, type, country) {
  const { year } = DECISIONS[2];
  return policies.some((policy) => {
    const { start, end, duration = Infinity, years = 0, share = 1, change, countries = [country] } = policy;
    const isComplete = policy.type === "hub_exit" ? share === 1 : policy.type === type && change === -1;
    // A start or an end may be a day, such as "2028-07-01".
    const first = parseInt(start);
    const last = end ? parseInt(end) : first + duration - 1;
    return isComplete && countries.includes(country) && first + years <= year && year <= last;
  });
}

/**
 * Return why a country cannot be played in a scenario, or an empty string if it can.
 * @param {Scenario} base
 * @param {string} country
 * @returns {Phrase}
 */
export function findObstacle(base, country) {
  const first = DECISIONS[0].year;
  if (Number(data.years[0]) > first || Number(data.years[lastYear()]) < FIRST_SCORED_YEAR) {
    return message("The game needs a scenario that covers {first} to {last}.", { first, last: FIRST_SCORED_YEAR });
  }
  const pact = findPolicy(base, "formal_pact");
  if (pact?.in_force && pact.invited.includes(country)) {
    return "In this scenario your country joins without being asked; to play, choose one in which the pact is offered.";
  }
  if (base.policies?.some(findCondition)) return "The game cannot play a scenario whose policies have conditions.";
  return "";
}

/**
 * Return whether a pact invites a country, as a founder or to join later.
 * @param {Policy} pact
 * @param {string} country
 */
function isOpenTo(pact, country) {
  return [...pact.invited, ...(pact.open_to ?? [])].includes(country);
}

/**
 * Make sure that a draft offers a pact to a country, and return it. An existing pact keeps its founders and quorum.
 * @param {ScenarioDraft} draft
 * @param {string} country
 */
function offerPact(draft, country) {
  const founders = new Set([...DEFAULT_FOUNDERS.filter((code) => code in countryNames()), country]);
  /** @type {Policy} */
  const newPact = { type: "formal_pact", id: "pact", start: getStartYear(), invited: [...founders] };
  const pact = findPolicy(draft, "formal_pact") ?? newPact;
  if (pact === newPact) draft.policies.push(pact);
  if (!isOpenTo(pact, country)) pact.open_to = [...(pact.open_to ?? []), country];
  return pact;
}

/**
 * Describe the pact that the player is offered, including anything that the game adds to the scenario.
 * @param {Scenario} base
 * @param {string} country
 * @returns {{headline: Phrase, terms: Phrase}}
 */
function describePactOffer(base, country) {
  const basePact = findPolicy(base, "formal_pact");
  const pact = offerPact(createDraft(base), country);
  /** @type {string[]} */
  const invited = pact.invited;
  const countries = joinNames(invited.map((code) => data.countries.find((other) => other.code === code)?.in ?? code));
  const quorum = pact.quorum ?? invited.length;
  const hasLimitedDuty = ["consult", "ally"].includes(pact.duty) || (typeof pact.duty === "number" && pact.duty < 1);

  /** @type {Phrase[]} */
  const terms = [
    hasLimitedDuty
      ? "Members would have only a limited duty to fight for each other."
      : "An attack on one would be an attack on all.",
  ];
  if (!basePact) terms.push("The scenario has no pact, so the game adds this one.");
  if (pact.start > DECISIONS[0].year) terms.push(message("The offer opens in {year}.", { year: pact.start }));
  if (pact.in_force) {
    terms.push(message("In this scenario it binds {countries} without a vote.", { countries }));
  } else if (quorum === invited.length) {
    terms.push(message("It comes into force only if {countries} all ratify it.", { countries }));
  } else {
    terms.push(message("It comes into force if {number} of {countries} ratify it.", { number: quorum, countries }));
  }
  if (pact.replaces) terms.push("It then ends their treaties with the US.");
  if (basePact && !isOpenTo(basePact, country)) {
    terms.push("The scenario does not invite you, so the game lets you join once the pact is in force.");
  } else if (!invited.includes(country)) {
    terms.push("You may join once it is in force.");
  }

  const headline = pact.led === false ? "You are offered *a defence pact without the US*." : DECISIONS[0].headline;
  return { headline, terms: joinSentences(...terms) };
}

/**
 * Add the game's three events and the player's choices to a scenario, as policies.
 * @param {Scenario} base
 * @param {string} country
 * @param {string} choices One letter for each decision taken. The model takes the remaining decisions.
 * @returns {Scenario}
 */
export function buildSeatScenario(base, country, choices) {
  const names = countryNames();
  const draft = createDraft(base);
  const { policies } = draft;

  offerPact(draft, country);
  // It replaces an embargo with an earlier date, and acts together with one that has a condition or the same date.
  const embargoes = policies.filter(({ type }) => type === "embargo");
  const overlap = embargoes.some((other) => other.when || other.while || other.start === 2030)
    ? { combines: true }
    : {};
  policies.push(
    { type: "embargo", start: 2030, end: 2034, countries: [country], share: 0.25, ...overlap },
    { type: "commitment", start: 2033, change: -0.5 },
    { type: "troop_change", start: 2033, change: -0.5 },
  );

  const [pactChoice, boycottChoice, retreatChoice] = choices;
  const stepsBack = boycottChoice === "b";
  if (pactChoice) {
    const duration = stepsBack ? { end: 2029 } : {};
    policies.push({ type: "decision", start: 2027, country, sign: pactChoice === "s", ...duration });
  }
  if (stepsBack) policies.push({ type: "decision", start: 2030, country, posture: "hedge" });
  if (retreatChoice === "a") policies.push({ type: "decision", start: 2033, country, effort: 3.5 });

  draft.title = toTranslatableString(message("{country} decides", { country: names[country] }));
  draft.label = toTranslatableString(message("Your {country}", { country: names[country] }));
  return draft;
}
