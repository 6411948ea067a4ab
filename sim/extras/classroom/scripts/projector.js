/** Entry point of the projector's page, which the whole class sees. */

import { pollGame } from "./connection.js";
import { byId, element, patchChildren } from "./dom.js";
import { capitalize, formatYears, toSentence } from "./format.js";
import { renderMap } from "./projector-map.js";
import { countdown, newsList, startCountdown } from "./widgets.js";

/** @import { Child, ProjectorView, Seat } from "./types.js" */

/** With more seats than this, their list is set in a compact style. */
const MAX_LARGE_SEATS = 6;

/** @type {ProjectorView | null} */
let currentView = null;

/** @param {string} text */
function headline(text) {
  return element("p", { class: "headline" }, text);
}

/** @param {Child} content */
function paragraph(content) {
  return element("p", { class: "more" }, content);
}

/** @param {ProjectorView} view */
function lobbyScreen({ qr, years: [firstYear] }) {
  return [
    element("h1", {}, `It is ${firstYear - 1}`),
    headline("Who will you be?"),
    paragraph("One phone for each government. Seats that stay free are played by the model."),
    element(
      "div",
      { class: "join" },
      qr && element("img", { src: `data:image/svg+xml,${encodeURIComponent(qr)}`, alt: "QR code of the address" }),
      element("p", {}, "Join the Wi-Fi of this room.", element("br"), "Then scan, or type:"),
    ),
  ];
}

/** @param {ProjectorView} view */
function decisionScreen({ event, standing, left, round, rounds, years }) {
  return [
    element("h1", {}, `Round ${round + 1} of ${rounds}: ${formatYears(years)}`),
    headline(event.title),
    paragraph(event.text),
    standing && paragraph(element("b", {}, standing)),
    countdown(left),
  ];
}

/** @param {ProjectorView} view */
function resultScreen({ headlines: [topStory, ...otherStories], years }) {
  return [
    element("h1", {}, formatYears(years)),
    topStory && headline(topStory.text),
    topStory?.why && paragraph(toSentence(topStory.why)),
    newsList(otherStories),
  ];
}

/** @param {ProjectorView} view */
function debriefScreen({ years: [, lastYear] }) {
  return [
    element("h1", {}, `It is ${lastYear}`),
    headline("Was it luck, or judgement?"),
    paragraph(
      "Your phone has a page to keep: what you decided, what the model would have done, " +
        "and what became of your world.",
    ),
  ];
}

const SCREENS = { lobby: lobbyScreen, decide: decisionScreen, result: resultScreen, debrief: debriefScreen };

/**
 * Describe what a seat is doing or did, and whether its part in this phase is done.
 * @param {Seat} seat
 * @param {ProjectorView} view
 */
function getSeatStatus({ seat, taken, asleep, decided }, { phase, said }) {
  if (phase === "result") {
    const move = said.find((candidate) => candidate.seat === seat);
    if (!move) return { text: "", isDone: false };
    return { text: move.played ? move.said : `${move.said} (the model)`, isDone: move.played };
  }

  const isDone = { lobby: taken && !asleep, decide: decided, debrief: taken }[phase];
  if (asleep && !decided) return { text: "is asleep", isDone };
  if (phase === "lobby") return { text: taken ? "is here" : "is free", isDone };
  if (phase === "debrief") return { text: "", isDone };
  if (decided) return { text: "has decided", isDone };
  return { text: taken ? "is thinking" : "(the model)", isDone };
}

/**
 * Create a seat's entry in the list of seats.
 * @param {Seat} seat
 * @param {ProjectorView} view
 */
function seatItem(seat, view) {
  const { text, isDone } = getSeatStatus(seat, view);
  const name = element("b", {}, capitalize(seat.name));
  return element("li", { class: isDone && "done" }, name, element("span", {}, ` ${text}`));
}

/** Use the largest font size at which the text fits without scrolling. */
function fitText() {
  const room = byId("room");
  for (let size = 1; size > 0.5; size -= 0.05) {
    room.style.fontSize = `${size}rem`;
    // Both heights are rounded, so allow one pixel.
    if (room.scrollHeight <= room.clientHeight + 1) return;
  }
}

/** Update everything that depends on the size of the window or of the fonts. */
function updateLayout() {
  if (!currentView) return;
  fitText();
  renderMap(currentView);
}

/**
 * Show a view that has arrived from the server.
 * @param {ProjectorView} view
 */
function handleView(view) {
  if (view.refused) {
    patchChildren(byId("room"), headline(view.refused));
    return;
  }
  currentView = view;
  // A group may need the address at any time, to replace its phone.
  const address = view.address.replace(/^http:\/\/|\/$/g, "");
  const addressLine = element("p", { class: "address" }, view.phase !== "lobby" && "Phones: ", address);
  byId("room").className = view.phase;
  patchChildren(byId("room"), SCREENS[view.phase](view), addressLine);
  const seatItems = view.seats.map((seat) => seatItem(seat, view));
  patchChildren(byId("seats"), seatItems);
  byId("seats").className = view.seats.length > MAX_LARGE_SEATS ? "many" : "";
  updateLayout();
}

addEventListener("resize", updateLayout);
document.fonts.addEventListener("loadingdone", updateLayout);
startCountdown();
pollGame({ page: "projector", getKey: () => location.hash.slice(1), onView: handleView });
