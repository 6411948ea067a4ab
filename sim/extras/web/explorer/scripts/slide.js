/** Draw the answer, the reader's changes, the maps, the bars and the charts as a PNG for a presentation slide. */

import { currentSummary } from "./answer.js";
import { drawChartsForExport } from "./charts.js";
import { data } from "./data.js";
import { byId, element, setAttributes, SVG_NAMESPACE } from "./dom.js";
import { describeChanges, describeRuns, describeStamp } from "./export-notes.js";
import { map } from "./map.js";
import { joinSentences, message, toEnglish } from "./messages.js";
import { currentMoveMap } from "./move-maps.js";
import { markIfPreview } from "./preview.js";
import { mappedScenario, state } from "./state.js";
import { translate, translateHeadline } from "./translation.js";
import { currentWillingness, describeBars, describeCost } from "./willingness.js";

/** @import { Phrase } from "./types.js" */

// The layout, in pixels. The slide grows taller if the changes need more room.
const WIDTH = 1920;
const MIN_HEIGHT = 1080;
const TEXT_COLUMN = { left: 70, right: 1310 };
const MAP_COLUMN = { left: 1350, right: 1870 };
const MOVES_COLUMN = { left: 70, right: 870 };
const CHARTS_LEFT = 890;
const BARS_COLUMN = { left: 500, right: 840 };
const MOVES_HEIGHT = 434;
const CAPTION_HEIGHT = 52;
const MAX_BAR_ROW_HEIGHT = 80;
const MAP_TOP = 130;
const MAX_MAP_HEIGHT = 720;
const MIN_CHARTS_HEIGHT = 545;
const FOOTER_HEIGHT = 90;
const LINE_HEIGHT = 1.2;

/** Charts are enlarged by this factor, so that their labels are legible on a slide. */
const CHARTS_SCALE = 1.35;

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
  "font",
  "letter-spacing",
  "text-anchor",
  "dominant-baseline",
  "text-transform",
  "stop-color",
  "stop-opacity",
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

/** Return the size at which the map fits into its column. */
function measureMap() {
  const { width, height } = map.viewBox.baseVal;
  const scale = Math.min((MAP_COLUMN.right - MAP_COLUMN.left) / width, MAX_MAP_HEIGHT / height);
  return { width: width * scale, height: height * scale };
}

/**
 * Return an SVG element of the page as an image.
 * @param {SVGSVGElement} svg
 * @param {{width: number, height: number}} size
 */
function copyToImage(svg, { width, height }) {
  const copy = /** @type {SVGSVGElement} */ (svg.cloneNode(true));
  const originals = svg.querySelectorAll("*");
  copy.querySelectorAll("*").forEach((node, index) => {
    const style = getComputedStyle(originals[index]);
    node.setAttribute("style", INLINED_PROPERTIES.map((name) => `${name}:${style.getPropertyValue(name)}`).join(";"));
  });
  return svgToImage(copy, width, height);
}

/**
 * Return the charts as an image that fills the right part of the text column.
 * @param {number} height
 */
function renderChartsImage(height) {
  const width = TEXT_COLUMN.right - CHARTS_LEFT;
  const charts = drawChartsForExport(width / CHARTS_SCALE, height / CHARTS_SCALE);
  // The slide has the reader's theme, which may be dark.
  for (const name of ["--paper", "--ink", "--soft", "--line", "--accent"])
    charts.style.setProperty(name, themeValue(name));
  return svgToImage(charts, width, height);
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
 * Draw the question, the answer, the number of runs, and the reader's changes or else what was simulated.
 * @param {CanvasRenderingContext2D} context
 * @returns {number} The bottom of the text.
 */
function drawText(context) {
  const summary = currentSummary();
  const question = translate(data.scenarios[state.scenario].question);
  let y = drawParagraph(context, { text: question }, { ...BODY, colour: "--soft", top: 50, size: 30 });
  const headlineSize = toEnglish(summary.lines[0]).length > 90 ? 44 : 52;
  y = drawParagraph(context, translateHeadline(summary), { ...BODY, top: y + 12, size: headlineSize });
  const runsStyle = { ...NOTE, colour: data.isPreview ? "--accent" : "--soft", top: y + 10, size: 22 };
  const runs = joinSentences(describeRuns(), "This is not a forecast.");
  y = drawParagraph(context, { text: translate(runs) }, runsStyle);

  const { simulated } = data.overviews[state.scenario];
  const changes = describeChanges();
  if (changes.length) y = drawParagraph(context, { text: translate("Changes") }, { ...BODY, top: y + 18, size: 28 });
  const style = changes.length ? { ...NOTE, colour: "--ink", size: 21 } : { ...BODY, size: 27 };
  for (const line of changes.length ? changes : simulated) {
    y = drawParagraph(context, { text: translate(line) }, { ...style, top: y + 8 });
  }
  return y;
}

/** Return the map's heading: its year, its scenario and the run that the reader follows. */
function describeMap() {
  const values = { year: data.years[state.year], scenario: data.scenarios[mappedScenario()].label };
  return state.world < 0
    ? message("Postures in {year}: {scenario}", values)
    : message("Postures in {year}: {scenario}, run {number}", { ...values, number: state.world + 1 });
}

/**
 * Draw the map's legend in its column.
 * @param {CanvasRenderingContext2D} context
 * @param {number} top
 */
function drawLegend(context, top) {
  context.font = `20px ${themeValue("--sans")}`;
  let x = MAP_COLUMN.left;
  let y = top;
  for (const entry of byId("key").children) {
    const label = entry.textContent ?? "";
    const swatch = entry.querySelector("i");
    const indent = swatch ? 24 : 0;
    const width = indent + context.measureText(label).width;
    if (x + width > MAP_COLUMN.right) {
      x = MAP_COLUMN.left;
      y += 32;
    }
    if (swatch) {
      context.fillStyle = getComputedStyle(swatch).backgroundColor;
      context.beginPath();
      context.arc(x + 8, y + 13, 8, 0, 2 * Math.PI);
      context.fill();
    }
    context.fillStyle = themeValue("--ink");
    context.fillText(label, x + indent, y + 20);
    x += width + 28;
  }
}

/**
 * Draw the title of a figure, and a line below it.
 * @param {CanvasRenderingContext2D} context
 * @param {[Phrase, Phrase]} lines
 * @param {{left: number, right: number}} column
 * @param {number} top
 */
function drawCaption(context, [title, detail], column, top) {
  drawParagraph(context, { text: translate(title) }, { ...NOTE, colour: "--ink", column, top, size: 20 });
  drawParagraph(context, { text: translate(detail) }, { ...NOTE, column, top: top + 26, size: 15 });
}

/**
 * Draw the bars of willingness in their column.
 * @param {CanvasRenderingContext2D} context
 * @param {number} top
 */
function drawBars(context, top) {
  const { votes } = currentWillingness();
  const { title, measure } = describeBars();
  drawCaption(context, [title, measure], BARS_COLUMN, top);

  const width = BARS_COLUMN.right - BARS_COLUMN.left;
  const rowHeight = Math.min(MAX_BAR_ROW_HEIGHT, MOVES_HEIGHT / votes.length);
  for (const [index, vote] of votes.entries()) {
    const { name, share, text } = vote;
    const cost = describeCost(vote);
    const rowTop = top + CAPTION_HEIGHT + index * rowHeight;
    const values = { country: name, share: markIfPreview(translate(text)), cost };
    const label = message(cost ? "{country} {share} ({cost})" : "{country} {share}", values);
    context.font = `${Math.min(18, rowHeight / 2)}px ${themeValue("--sans")}`;
    context.fillStyle = themeValue("--ink");
    context.fillText(translate(label), BARS_COLUMN.left, rowTop + 0.45 * rowHeight, width);
    context.fillStyle = themeValue("--tray");
    context.fillRect(BARS_COLUMN.left, rowTop + 0.6 * rowHeight, width, 0.3 * rowHeight);
    context.fillStyle = themeValue("--blue");
    context.fillRect(BARS_COLUMN.left, rowTop + 0.6 * rowHeight, share * width, 0.3 * rowHeight);
  }
}

/**
 * Draw the chart of all countries with its caption and notes, and the bars of an offered pact.
 * @param {CanvasRenderingContext2D} context
 * @param {number} top
 */
async function drawMoves(context, top) {
  const movesSvg = byId("move-maps").querySelector("svg");
  if (!movesSvg) return;
  const hasBars = currentWillingness().votes.length > 0;
  const column = { left: MOVES_COLUMN.left, right: hasBars ? BARS_COLUMN.left - 30 : MOVES_COLUMN.right };
  const size = { width: column.right - column.left, height: MOVES_HEIGHT };
  const mapTop = top + CAPTION_HEIGHT;
  const { title, compares } = currentMoveMap();
  drawCaption(context, [title, compares], column, top);
  if (hasBars) drawBars(context, top);

  const text = byId("move-note").textContent ?? "";
  drawParagraph(context, { text }, { ...NOTE, column: MOVES_COLUMN, top: mapTop + size.height, size: 15 });
  context.drawImage(await copyToImage(movesSvg, size), column.left, mapTop);
}

/**
 * Return the slide as a PNG, or null if the browser cannot encode it.
 * @returns {Promise<Blob | null>}
 */
export async function renderSlide() {
  const canvas = element("canvas", { width: WIDTH, height: 1 });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
  // The first pass measures the text. Setting the height clears the canvas.
  const chartsTop = Math.ceil(drawText(context)) + 24;
  canvas.height = Math.max(MIN_HEIGHT, chartsTop + MIN_CHARTS_HEIGHT + FOOTER_HEIGHT);
  context.fillStyle = themeValue("--paper");
  context.fillRect(0, 0, WIDTH, canvas.height);

  // Everything is read from the page before the first `await`, because new results may arrive at any time.
  const footerTop = canvas.height - FOOTER_HEIGHT;
  drawText(context);
  drawParagraph(context, { text: translate(describeMap()) }, { ...BODY, column: MAP_COLUMN, top: 50, size: 30 });
  const bordersStyle = { ...NOTE, column: MAP_COLUMN, top: MAP_TOP + measureMap().height, size: 15 };
  drawLegend(context, drawParagraph(context, { text: byId("borders").textContent ?? "" }, bordersStyle) + 16);
  drawParagraph(context, { text: translate(describeStamp()) }, { ...NOTE, top: footerTop + 30, size: 17 });
  const [mapImage, chartsImage] = await Promise.all([
    copyToImage(map, measureMap()),
    renderChartsImage(footerTop - chartsTop),
    drawMoves(context, chartsTop),
  ]);

  context.drawImage(mapImage, MAP_COLUMN.left, MAP_TOP);
  context.drawImage(chartsImage, CHARTS_LEFT, chartsTop);
  return new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
}
