/** Draw the answer, the reader's changes and the main chart or map as a PNG for a presentation slide. */

import { currentSummary } from "./answer.js";
import { data } from "./data.js";
import { element, setAttributes, SVG_NAMESPACE } from "./dom.js";
import { describeChanges, describeRuns, describeStamp } from "./export-notes.js";
import { describeMainPanel, drawMainPlot } from "./main-panel.js";
import { joinSentences, toEnglish } from "./messages.js";
import { state } from "./state.js";
import { translate, translateHeadline } from "./translation.js";

// The layout, in pixels. The slide grows taller if the changes need more room.
const WIDTH = 1920;
const MIN_HEIGHT = 1080;
const TEXT_COLUMN = { left: 70, right: 640 };
const PLOT_COLUMN = { left: 720, right: 1850 };
const FULL_WIDTH = { left: TEXT_COLUMN.left, right: PLOT_COLUMN.right };
const TOP = 50;
const PLOT_BOTTOM = 930;
const FOOTER_HEIGHT = 70;
const LINE_HEIGHT = 1.2;

/** The plot is enlarged by this factor, so that its labels are legible on a slide. */
const PLOT_SCALE = 1.9;

const BODY = { font: "--serif", colour: "--ink" };
const NOTE = { font: "--sans", colour: "--soft" };

/** The pieces between which a line may break: words, or single Chinese and Japanese characters with their marks. */
const WORDS =
  /[「（［]?(?:[\u3000-\u9fff\uff00-\uffef]|[^\s\u3000-\u9fff\uff00-\uffef]{1,30})[、。，；：？」）］”]*\s*|\s+/gu;

/** An SVG image cannot use the page's style sheet, so these properties are copied onto its elements. */
const INLINED_PROPERTIES = [
  "fill",
  "fill-opacity",
  "stroke",
  "stroke-width",
  "stroke-dasharray",
  "stroke-linecap",
  "stroke-linejoin",
  "paint-order",
  "opacity",
  "font-family",
  "font-size",
  "font-weight",
  "letter-spacing",
  "text-anchor",
  "dominant-baseline",
  "text-transform",
];

/**
 * Return the value of one of the theme's CSS variables.
 * @param {string} name
 */
function themeValue(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}

/**
 * Convert a self-contained SVG element to an image that has the page's fonts.
 * @param {SVGSVGElement} svg
 * @param {number} width
 * @param {number} height
 */
async function svgToImage(svg, width, height) {
  const rules = [...document.styleSheets].flatMap((sheet) => [...sheet.cssRules]);
  const fontRules = rules.filter((rule) => rule instanceof CSSFontFaceRule).map((rule) => rule.cssText);
  svg.prepend(element("style", {}, new Text(fontRules.join(""))));
  setAttributes(svg, { xmlns: SVG_NAMESPACE, width, height });

  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(new XMLSerializer().serializeToString(svg))}`;
  await image.decode();
  return image;
}

/**
 * Draw the main chart or map as an image, whatever its size on the page.
 * @param {number} width
 * @param {number} height
 */
function renderPlotImage(width, height) {
  const svg = drawMainPlot(width / PLOT_SCALE, height / PLOT_SCALE);
  const copy = /** @type {SVGSVGElement} */ (svg.cloneNode(true));
  // Only elements in the document have computed styles.
  document.body.append(svg);
  const originals = svg.querySelectorAll("*");
  copy.querySelectorAll("*").forEach((node, index) => {
    const style = getComputedStyle(originals[index]);
    node.setAttribute("style", INLINED_PROPERTIES.map((name) => `${name}:${style.getPropertyValue(name)}`).join(";"));
  });
  svg.remove();
  return svgToImage(copy, width, height);
}

/**
 * Draw a paragraph, wrapping its lines.
 * @param {CanvasRenderingContext2D} context
 * @param {{text: string, start?: number, end?: number}} paragraph The range is drawn in the accent colour.
 * @param {{top: number, size: number, font: string, colour: string, column?: {left: number, right: number}}} style
 *   Font and colour name CSS variables.
 * @returns {number} The bottom of the paragraph.
 */
function drawParagraph(context, { text, start = 0, end = 0 }, { top, size, font, colour, column = TEXT_COLUMN }) {
  context.font = `${size}px ${themeValue(font)}`;
  let x = column.left;
  let baseline = top + size;
  for (const { 0: word, index } of text.matchAll(WORDS)) {
    if (x + context.measureText(word.trimEnd()).width > column.right) {
      x = column.left;
      baseline += size * LINE_HEIGHT;
    }
    // The emphasis may begin or end within a word.
    const [from, to] = [start, end].map((position) => Math.max(0, position - index));
    for (const [part, piece] of [word.slice(0, from), word.slice(from, to), word.slice(to)].entries()) {
      context.fillStyle = themeValue(part === 1 ? "--accent" : colour);
      context.fillText(piece, x, baseline);
      x += context.measureText(piece).width;
    }
  }
  return baseline + size * (LINE_HEIGHT - 1);
}

/**
 * Draw the question, the answer, the number of runs, and what was simulated.
 * @param {CanvasRenderingContext2D} context
 * @returns {number} The bottom of the text.
 */
function drawText(context) {
  const summary = currentSummary();
  const question = translate(data.scenarios[state.scenario].question);
  let y = drawParagraph(context, { text: question }, { ...BODY, colour: "--soft", top: TOP, size: 30 });
  const headlineSize = toEnglish(summary.lines[0]).length > 90 ? 44 : 52;
  y = drawParagraph(context, translateHeadline(summary), { ...BODY, top: y + 12, size: headlineSize });
  const runsStyle = { ...NOTE, colour: data.isPreview ? "--accent" : "--soft", top: y + 10, size: 22 };
  const runs = joinSentences(describeRuns(), "This is not a forecast.");
  y = drawParagraph(context, { text: translate(runs) }, runsStyle);

  y = drawParagraph(context, { text: translate("What was simulated") }, { ...BODY, top: y + 18, size: 28 });
  for (const line of describeChanges()) {
    y = drawParagraph(context, { text: translate(line) }, { ...NOTE, colour: "--ink", top: y + 8, size: 22 });
  }
  return y;
}

/**
 * Draw the main chart or map with its caption and note.
 * @param {CanvasRenderingContext2D} context
 */
async function drawMainPanel(context) {
  const { title, compares, note } = describeMainPanel();
  const style = { ...NOTE, column: PLOT_COLUMN, size: 21 };
  let top = drawParagraph(context, { text: translate(title) }, { ...style, colour: "--ink", top: TOP, size: 30 });
  top = Math.ceil(drawParagraph(context, { text: translate(compares) }, { ...style, top: top + 4 })) + 12;
  drawParagraph(context, { text: translate(note) }, { ...style, top: PLOT_BOTTOM + 6 });
  const image = await renderPlotImage(PLOT_COLUMN.right - PLOT_COLUMN.left, PLOT_BOTTOM - top);
  context.drawImage(image, PLOT_COLUMN.left, top);
}

/**
 * Return the slide as a PNG, or null if the browser cannot encode it.
 * @returns {Promise<Blob | null>}
 */
export async function renderSlide() {
  const canvas = element("canvas", { width: WIDTH, height: 1 });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  // The first pass measures the text. Setting the height clears the canvas.
  canvas.height = Math.max(MIN_HEIGHT, Math.ceil(drawText(context)) + FOOTER_HEIGHT);
  context.fillStyle = themeValue("--paper");
  context.fillRect(0, 0, WIDTH, canvas.height);

  // Everything is read from the page before the first `await`, because new results may arrive at any time.
  const footerTop = canvas.height - FOOTER_HEIGHT;
  drawText(context);
  const stampStyle = { ...NOTE, column: FULL_WIDTH, top: footerTop + 16, size: 17 };
  drawParagraph(context, { text: translate(describeStamp()) }, stampStyle);
  await drawMainPanel(context);
  return new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
}
