/** Entry point of a group's phone: take a seat, and deliver cards over an unreliable network. */

import { OFFLINE_NOTICE, pollGame, post, restartPoll, showConnectionNotice, sleep } from "./connection.js";
import { byId, element, patchChildren } from "./dom.js";
import { capitalize, formatYears } from "./format.js";
import { debriefScreen, decisionScreen, lobbyScreen, resultScreen, seatChoiceScreen } from "./phone-screens.js";
import { getPhoneId, loadSeatKey, loadUnsentDecision, saveSeatKey, saveUnsentDecision } from "./phone-storage.js";
import { countdown, startCountdown } from "./widgets.js";

/** @import { Decision, OwnRole, PhoneView, ServerResponse } from "./types.js" */

const phoneId = getPhoneId();
let seatKey = loadSeatKey();
let unsentDecision = loadUnsentDecision();
let isDelivering = false;
let isJoining = false;
let notice = "";

/** The round in which the server last refused a card. */
let refusedRound = -1;

/** @type {PhoneView | null} */
let currentView = null;

/**
 * A card that is selected but has not been played.
 * @type {string | null}
 */
let selectedCard = null;

/** @param {string} key */
function setSeatKey(key) {
  seatKey = key;
  saveSeatKey(key);
}

/** @param {Decision | null} decision */
function setUnsentDecision(decision) {
  unsentDecision = decision;
  saveUnsentDecision(decision);
}

function getOfflineNotice() {
  if (!unsentDecision) return OFFLINE_NOTICE;
  return "No connection. Your card waits on this phone, and counts if it arrives before the round closes.";
}

/**
 * Apply the server's response to a decision.
 * @param {Decision} decision
 * @param {ServerResponse} response
 */
function handleDecisionResponse(decision, { refused }) {
  // The group may have played another card in the meantime, which is sent next.
  if (decision === unsentDecision) setUnsentDecision(null);
  if (refused) {
    notice = refused;
    refusedRound = decision.round;
  } else if (currentView?.round === decision.round) {
    currentView.chosen = decision.card;
  }
}

/** Send the pending decision until the server accepts or refuses it. */
async function deliverDecision() {
  if (isDelivering) return;
  isDelivering = true;
  while (unsentDecision) {
    const decision = unsentDecision;
    const response = await post("/decide", decision);
    showConnectionNotice(response ? "" : getOfflineNotice());
    if (response) handleDecisionResponse(decision, response);
    else await sleep(1);
  }
  isDelivering = false;
  render();
}

/** @param {string} card */
function selectCard(card) {
  selectedCard = card;
  notice = "";
  render();
}

/**
 * Save a decision on the phone and start delivering it.
 * @param {number} round
 * @param {string} card
 */
function playCard(round, card) {
  notice = "";
  selectedCard = null;
  setUnsentDecision({ key: seatKey, round, card });
  render();
  // The button that had the focus is gone.
  byId(`card-${card}`).focus({ preventScroll: true });
  deliverDecision();
}

/**
 * Ask for a free seat, or for the seat that a key belongs to. Further taps are ignored until the server answers.
 * @param {{seat: string, key?: string}} request
 */
async function joinGame(request) {
  if (isJoining) return;
  isJoining = true;
  const response = await post("/join", { ...request, phone: phoneId });
  isJoining = false;
  notice = response?.refused ?? "";
  showConnectionNotice(response ? "" : "No connection. Try again.");
  if (response?.key) {
    setSeatKey(response.key);
    // The pending poll was sent without the key.
    restartPoll();
  } else {
    render();
  }
}

/** Leave the seat to any other phone that has it. If the request is lost, taking another seat does the same. */
function leaveSeat() {
  post("/leave", { key: seatKey, phone: phoneId });
  setSeatKey("");
  restartPoll();
}

/**
 * Create the screen for the current phase.
 * @param {PhoneView} view
 */
function currentScreen(view) {
  const role = view.own;
  if (!role) {
    return seatChoiceScreen(
      view.seats,
      (seat) => joinGame({ seat }),
      (key) => joinGame({ seat: "", key }),
    );
  }
  if (view.phase === "lobby") return lobbyScreen(role, leaveSeat);
  if (view.phase === "result") return resultScreen(view, role);
  if (view.phase === "debrief") return debriefScreen(view);

  const played = unsentDecision?.round === view.round ? unsentDecision.card : view.chosen;
  return decisionScreen(view, role, {
    selected: selectedCard ?? played,
    played,
    isSending: Boolean(unsentDecision),
    onSelect: selectCard,
    onPlay: (card) => playCard(view.round, card),
  });
}

/**
 * Create the header with the country, the years and the countdown.
 * @param {PhoneView} view
 * @param {OwnRole} role
 * @param {number | null} [secondsLeft]
 */
function header({ phase, years }, role, secondsLeft) {
  const period = phase !== "lobby" && [" ", element("span", {}, formatYears(years))];
  const title = element("p", {}, element("b", {}, capitalize(role.name)), period);
  return element("header", {}, title, phase === "decide" && countdown(secondsLeft));
}

/**
 * Update the page from the latest view.
 * @param {number | null} [secondsLeft] Given only when the view has just arrived.
 */
function render(secondsLeft) {
  if (!currentView) return;
  patchChildren(
    byId("room"),
    currentView.own && header(currentView, currentView.own, secondsLeft),
    element("p", { id: "note", role: "alert" }, notice),
    currentScreen(currentView),
  );
}

/** Scroll to the top and focus the heading, so that a screen reader starts on the new screen. */
function focusHeading() {
  scrollTo(0, 0);
  const heading = /** @type {HTMLElement} */ (document.querySelector("h1"));
  heading.tabIndex = -1;
  heading.focus({ preventScroll: true });
}

/**
 * Show a view that has arrived from the server.
 * @param {PhoneView} view
 */
function handleView(view) {
  if (view.refused) {
    if (seatKey) {
      notice = "You have no seat any more. Choose one, or ask your teacher.";
      setUnsentDecision(null);
      setSeatKey("");
    }
    return;
  }

  const previous = currentView;
  currentView = view;
  const isNewScreen =
    previous &&
    (previous.phase !== view.phase || previous.round !== view.round || Boolean(previous.own) !== Boolean(view.own));
  if (isNewScreen) selectedCard = null;
  // A notice stays until the group takes a seat or selects a card, or until a refused card no longer matters.
  const isReopened = view.phase === "decide" && view.round <= refusedRound;
  if (view.own && (isReopened || view.phase === "debrief")) notice = "";
  render(view.left);
  if (isNewScreen) focusHeading();
}

startCountdown();
pollGame({ page: "phone", getKey: () => seatKey, onView: handleView, phone: phoneId, getOfflineNotice });
if (unsentDecision) deliverDecision();
