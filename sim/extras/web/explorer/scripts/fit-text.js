/** Shrink the texts above the controls to the space reserved for them, so that nothing moves when they change. */

/** Each attempt makes the text this much smaller, down to `MIN_SCALE`. Text that still does not fit can be scrolled. */
const SCALE_STEP = 0.04;
const MIN_SCALE = 0.5;

/**
 * Set the CSS variable `--fit` of an element to the largest scale at which its content does not overflow.
 * @param {HTMLElement} box
 */
function fitText(box) {
  for (let scale = 1; scale >= MIN_SCALE; scale -= SCALE_STEP) {
    box.style.setProperty("--fit", scale.toFixed(2));
    if (box.scrollHeight <= box.clientHeight) return;
  }
}

/** Fit each element of the class `fit` now, and whenever its text, its size or the fonts change. */
export function initTextFitting() {
  for (const box of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".fit"))) {
    const fit = () => fitText(box);
    new MutationObserver(fit).observe(box, { childList: true, characterData: true, subtree: true });
    new ResizeObserver(fit).observe(box);
    document.fonts.ready.then(fit);
  }
}
