/** Show a chart's values in one year, on hover, on tap and with the arrow keys. */

import { formatChartValue } from "./chart-data.js";
import { listLines } from "./chart-drawing.js";
import { element, svgElement } from "./dom.js";

/** @import { DrawnPanel } from "./types.js" */

/**
 * Limit an index to those of a list.
 * @param {number} index
 * @param {unknown[]} list
 */
function clampIndex(index, list) {
  return Math.max(0, Math.min(list.length - 1, index));
}

/**
 * Return the index of the smallest number.
 * @param {number[]} distances
 */
function findNearest(distances) {
  return distances.indexOf(Math.min(...distances));
}

export class ChartCursor {
  /** @type {DrawnPanel | undefined} */
  panel;
  /** @type {number[]} */
  years = [];
  yearIndex = Infinity;
  isVisible = false;
  marks = svgElement("g");
  readout = element("div", { class: "chart-readout", role: "status" });

  /** @param {HTMLElement} plot The focusable element that holds the chart. */
  constructor(plot) {
    this.plot = plot;
    plot.append(this.readout);
    plot.addEventListener("pointerdown", (event) => this.moveToPointer(event));
    plot.addEventListener("pointermove", (event) => this.moveToPointer(event));
    plot.addEventListener("pointerleave", ({ pointerType }) => {
      // After a tap, the values stay until the chart loses the focus.
      if (pointerType !== "touch") this.setVisible(false);
    });
    plot.addEventListener("pointercancel", () => this.setVisible(false));
    plot.addEventListener("focus", () => this.setVisible(true));
    plot.addEventListener("blur", () => this.setVisible(false));
    plot.addEventListener("keydown", (event) => this.moveByKey(event));
  }

  /**
   * Attach the cursor to a chart that has just been drawn.
   * @param {{svg: SVGSVGElement, panel: DrawnPanel}} chart
   * @param {number[]} years
   */
  attach({ svg, panel }, years) {
    this.panel = panel;
    this.years = years;
    svg.append(this.marks);
    this.setVisible(this.isVisible);
  }

  /** @param {PointerEvent} event */
  moveToPointer({ clientX }) {
    if (!this.panel) return;
    const origin = this.plot.getBoundingClientRect();
    const pointerX = clientX - origin.left;
    const { x } = this.panel;
    this.yearIndex = findNearest(this.years.map((year) => Math.abs(x(year) - pointerX)));
    this.setVisible(true);
  }

  /** @param {KeyboardEvent} event */
  moveByKey(event) {
    const { key } = event;
    if (key === "ArrowLeft") this.yearIndex -= 1;
    else if (key === "ArrowRight") this.yearIndex += 1;
    else if (key === "Home") this.yearIndex = 0;
    else if (key === "End") this.yearIndex = Infinity;
    else if (key !== "Escape") return;
    event.preventDefault();
    this.setVisible(key !== "Escape");
  }

  /** @param {boolean} isVisible */
  setVisible(isVisible) {
    this.isVisible = isVisible;
    this.marks.replaceChildren();
    this.readout.replaceChildren();
    if (isVisible && this.panel) this.drawValues(this.panel);
  }

  /** @param {DrawnPanel} panel */
  drawValues({ lines, box, x, y }) {
    this.yearIndex = clampIndex(this.yearIndex, this.years);
    const year = this.years[this.yearIndex];

    this.marks.append(svgElement("path", { d: `M${x(year)},${box.top}V${box.bottom}`, style: "stroke: var(--soft)" }));
    this.readout.append(element("p", {}, element("b", {}, String(Number(year.toFixed(2)))), " "));
    for (const { name, colour, values } of listLines(lines)) {
      const value = values[this.yearIndex];
      this.marks.append(svgElement("circle", { cx: x(year), cy: y(value), r: 3, style: `fill: ${colour}` }));
      const number = element("b", {}, formatChartValue(lines, value));
      this.readout.append(element("p", { style: `color: ${colour}` }, name, " ", number));
    }

    // The values go beside the cursor, on the side with more room.
    const width = this.readout.offsetWidth;
    const left = x(year) > this.plot.clientWidth / 2 ? x(year) - width - 8 : x(year) + 8;
    this.readout.style.left = `${Math.max(0, Math.min(left, this.plot.clientWidth - width))}px`;
    this.readout.style.top = `${Math.min(box.top, this.plot.clientHeight - this.readout.offsetHeight)}px`;
  }
}
