/** Script of the HTML report: tooltips on figures, and links into collapsed sections. */

/** Pixels between a tooltip and the edge of the window, and between a tooltip and its mark. */
const WINDOW_MARGIN = 4;
const MARK_GAP = 8;

const tooltip = /** @type {HTMLElement} */ (document.getElementById("tip"));

/**
 * The mark whose tooltip is visible.
 * @type {Element | null}
 */
let activeMark = null;

function hideTooltip() {
  tooltip.hidden = true;
  activeMark = null;
}

/**
 * Show a mark's tooltip above it, or below it if there is no room.
 * @param {Element} mark
 */
function showTooltip(mark) {
  activeMark = mark;
  tooltip.textContent = mark.getAttribute("aria-label");
  tooltip.hidden = false;

  const markBox = mark.getBoundingClientRect();
  const { width, height } = tooltip.getBoundingClientRect();
  const centred = markBox.left + markBox.width / 2 - width / 2;
  const maxLeft = document.documentElement.clientWidth - width - WINDOW_MARGIN;
  const above = markBox.top - height - MARK_GAP;
  const below = Math.min(markBox.bottom + MARK_GAP, innerHeight - height - WINDOW_MARGIN);
  tooltip.style.left = `${Math.min(Math.max(WINDOW_MARGIN, centred), maxLeft)}px`;
  tooltip.style.top = `${above > WINDOW_MARGIN ? above : below}px`;
}

/**
 * Return the index of the mark that a key moves to, or undefined if the key does not navigate.
 * @param {string} key
 * @param {number} index
 * @param {number} lastIndex
 */
function getNextIndex(key, index, lastIndex) {
  if (key === "ArrowRight" || key === "ArrowDown") return Math.min(index + 1, lastIndex);
  if (key === "ArrowLeft" || key === "ArrowUp") return Math.max(index - 1, 0);
  if (key === "Home") return 0;
  if (key === "End") return lastIndex;
  return undefined;
}

/**
 * Give the marks of a figure tooltips and keyboard navigation.
 * @param {Element} group The SVG group that holds the marks.
 */
function enableTooltips(group) {
  const marks = /** @type {SVGElement[]} */ ([...group.children]);
  // Listen on the HTML container, because an SVG element with focus listeners becomes a tab stop.
  const container = /** @type {HTMLElement} */ (group.closest(".drawing"));

  // Remove the <title> elements, or the browser would show its own tooltip too.
  for (const mark of marks) {
    mark.setAttribute("aria-label", mark.textContent ?? "");
    mark.replaceChildren();
  }

  /** @param {Event} event */
  const findMark = (event) => marks.find((mark) => mark === event.target);

  /** @param {SVGElement} target */
  const focusMark = (target) => {
    for (const mark of marks) mark.tabIndex = mark === target ? 0 : -1;
    target.focus();
  };

  container.addEventListener("keydown", (event) => {
    const mark = findMark(event);
    const nextIndex = mark && getNextIndex(event.key, marks.indexOf(mark), marks.length - 1);
    if (nextIndex === undefined) return;
    event.preventDefault();
    focusMark(marks[nextIndex]);
  });
  container.addEventListener("click", (event) => {
    const mark = findMark(event);
    if (mark) focusMark(mark);
  });
  for (const type of ["pointerover", "focusin"]) {
    container.addEventListener(type, (event) => {
      const mark = findMark(event);
      if (mark) showTooltip(mark);
    });
  }
  container.addEventListener("pointerout", (event) => {
    if (event.pointerType === "mouse" && event.target !== document.activeElement) hideTooltip();
  });
  container.addEventListener("focusout", hideTooltip);
}

/**
 * Open the collapsed section that a URL fragment names, and those around it, and scroll to it.
 * @param {string} fragment
 */
function revealLinkTarget(fragment) {
  const target = [...document.querySelectorAll("[id]")].find(({ id }) =>
    [`#${id}`, `#${encodeURI(id)}`].includes(fragment),
  );
  if (!target) return;
  if (target.matches("section")) target.querySelector(":scope > details")?.setAttribute("open", "");
  for (const section of document.querySelectorAll("details")) {
    if (section.contains(target)) section.open = true;
  }
  target.scrollIntoView();
}

document.querySelectorAll(".spots").forEach(enableTooltips);
addEventListener("keydown", (event) => {
  if (event.key === "Escape") hideTooltip();
});
addEventListener(
  "scroll",
  () => {
    if (activeMark) showTooltip(activeMark);
  },
  { capture: true, passive: true },
);
addEventListener("beforeprint", hideTooltip);
addEventListener("hashchange", () => revealLinkTarget(location.hash));
// A link to the current fragment fires no hashchange event, but its section may have been closed since.
addEventListener("click", (event) => {
  const link = event.target instanceof Element ? event.target.closest("a[href^='#']") : null;
  if (link instanceof HTMLAnchorElement && link.hash === location.hash) revealLinkTarget(link.hash);
});

// On a narrow screen the table of contents starts collapsed.
if (matchMedia("(max-width: 71.9rem)").matches) document.querySelector("nav details")?.removeAttribute("open");
revealLinkTarget(location.hash);
