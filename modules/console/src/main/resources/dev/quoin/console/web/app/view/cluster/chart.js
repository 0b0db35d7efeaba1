import uPlot from "../../library/uPlot.esm.js";
import { about } from "../format.js";
import { Part, define, html } from "../part.js";

const HEIGHT = 180;
const MIN_WINDOW_SECONDS = 600;
/** The number of lines that have distinct colors. */
export const MOST_LINES = 5;

/** Returns the name of a line's color and class. @param {number} at */
const lineName = (at) => `line-${(at % MOST_LINES) + 1}`;

/** @param {number} seconds */
const clock = (seconds) => new Date(seconds * 1000).toISOString().slice(11, 16);

/**
 * @typedef {{title: string, unit: string, times: number[], lines: {name: string, values: (number | null)[]}[]}} Data
 */

/** A time series chart. For screen readers, it also shows the values as text and as a table. */
class Chart extends Part {
  /** @type {any} */
  plot = null;

  begin() {
    const { signal } = this;
    const dark = matchMedia("(prefers-color-scheme: dark)");
    dark.addEventListener("change", () => this.paint(), { signal });
    const watcher = new ResizeObserver(() => requestAnimationFrame(() => this.fit()));
    watcher.observe(this);
    signal.addEventListener("abort", () => watcher.disconnect());
  }

  fit() {
    const width = this.width();
    if (this.plot && this.plot.width !== width) this.plot.setSize({ width, height: HEIGHT });
  }

  /** @returns {Data} */
  get shown() {
    return /** @type {any} */ (this).data;
  }

  width() {
    return Math.max(240, Math.floor(this.clientWidth));
  }

  draw() {
    const { title, unit, times, lines } = this.shown;
    const last = (/** @type {(number | null)[]} */ values) => (values.at(-1) === null ? "-" : `${about(values.at(-1) ?? 0)} ${unit}`.trim());
    return html`
      <figure>
        <figcaption>
          ${title}
          <ul class="legend">
            ${lines.map((line, at) => html`<li class=${lineName(at)}>${line.name} <strong>${last(line.values)}</strong></li>`)}
          </ul>
        </figcaption>
        <div class="plot" aria-hidden="true"></div>
        <details>
          <summary>As a table</summary>
          <div class="wide">
            <table>
              <thead><tr><th scope="col">Time</th>${lines.map((line) => html`<th scope="col" class="number">${line.name}</th>`)}</tr></thead>
              <tbody>
                ${times.map((time, at) => html`<tr>
                  <th scope="row">${new Date(time).toISOString().slice(11, 16)}</th>
                  ${lines.map((line) => html`<td class="number">${line.values[at] === null ? "-" : about(line.values[at] ?? 0)}</td>`)}
                </tr>`)}
              </tbody>
            </table>
          </div>
        </details>
      </figure>
    `;
  }

  drawn() {
    const { times, lines } = this.shown;
    const data = [times.map((time) => time / 1000), ...lines.map((line) => line.values)];
    if (this.plot?.series.length === data.length && this.contains(this.plot.root)) this.plot.setData(data);
    else this.paint(data);
  }

  /** Creates the plot. A canvas ignores style sheets, so it is recreated when the colors change. @param {any} [data] */
  paint(data = this.plot?.data) {
    const place = this.querySelector(".plot");
    if (!place || !data) return;
    this.plot?.destroy();
    const style = getComputedStyle(this);
    const colour = (/** @type {string} */ name) => style.getPropertyValue(name).trim();
    const axis = { stroke: colour("--soft"), grid: { stroke: colour("--rule"), width: 1 }, ticks: { show: false } };
    this.plot = new uPlot(
      {
        width: this.width(),
        height: HEIGHT,
        legend: { show: false },
        tzDate: (/** @type {number} */ seconds) => uPlot.tzDate(new Date(seconds * 1000), "Etc/UTC"),
        cursor: { drag: { x: false, y: false } },
        padding: [8, 20, 0, 0],
        scales: {
          x: { range: (/** @type {any} */ plot) => [Math.min(plot.data[0][0], plot.data[0].at(-1) - MIN_WINDOW_SECONDS), plot.data[0].at(-1)] },
          y: { range: (/** @type {any} */ _, /** @type {number} */ least, /** @type {number} */ most) => [0, Math.max(most, 1) * 1.1] },
        },
        axes: [
          { ...axis, size: 30, incrs: [60, 120, 300, 600, 1200, 1800, 3600], values: (/** @type {any} */ _, /** @type {number[]} */ ticks) => ticks.map(clock) },
          { ...axis, size: 56 },
        ],
        // A sample without neighbors has no line, so samples are also drawn as points.
        series: [{}, ...this.shown.lines.map((_, at) => ({ stroke: colour(`--${lineName(at)}`), width: 1.5, points: { show: true, size: 4, fill: colour(`--${lineName(at)}`) } }))],
      },
      data,
      place,
    );
  }
}

define("quoin-chart", Chart, "data");
