import { Costs, GROUPINGS, MEASURES } from "../../data/costs.js";
import { Part, define, html, nothing } from "../part.js";
import { MOST_LINES } from "./chart.js";

const SECONDS = 15;

/** @param {any} delays @param {"medianMicros" | "maxMicros"} field */
const millis = (delays, field) => (delays?.count ? delays[field] / 1000 : null);

/** @param {any} minute @param {string} field */
const total = (minute, field) => minute.rows.reduce((/** @type {number} */ sum, /** @type {any} */ row) => sum + row[field], 0);

/** @param {any} minute */
function slowestPeer({ vitals }) {
  const medians = vitals.peers.flatMap((/** @type {any} */ peer) => millis(peer.roundTrips, "medianMicros") ?? []);
  return medians.length ? Math.max(...medians) : null;
}

/** The charts with one line for each member. @type {[string, string, (minute: any) => number | null][]} */
const VITALS = [
  ["Average call (ms)", "ms", (minute) => (total(minute, "calls") ? total(minute, "timeNanos") / total(minute, "calls") / 1e6 : null)],
  ["Median WAL sync (ms)", "ms", ({ vitals }) => millis(vitals.syncs, "medianMicros")],
  ["Median round trip to the slowest peer (ms)", "ms", slowestPeer],
  ["Longest process pause (ms)", "ms", ({ vitals }) => millis(vitals.pauses, "maxMicros")],
  ["CPU throttling (s in the minute)", "s", ({ vitals }) => vitals.throttledMillis / 1000],
];

/** Shows the heaviest clients and the members' delays in each minute of the last two hours. */
class CostCharts extends Part {
  costs = new Costs(GROUPINGS[0]);
  measure = MEASURES[0];

  begin() {
    this.repeat(SECONDS, () => this.look());
  }

  look() {
    return this.costs.refresh(/** @type {any} */ (this).members);
  }

  /** @param {number} at */
  group(at) {
    this.costs = new Costs(GROUPINGS[at]);
    this.attempt(() => this.look());
  }

  /** @param {number} at */
  show(at) {
    this.measure = MEASURES[at];
    this.redraw();
  }

  /** @param {string} title @param {{title: string}[]} options @param {(at: number) => void} choose */
  choice(title, options, choose) {
    return html`<label>${title}
      <select @change=${(/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).selectedIndex)}>
        ${options.map((option) => html`<option>${option.title}</option>`)}
      </select></label>`;
  }

  draw() {
    const { costs } = this;
    const times = costs.times();
    return html`
      <section>
        <div class="title">
          <h2>Costs by minute (UTC)</h2>
          ${this.choice("Group by", GROUPINGS, (at) => this.group(at))}
          ${this.choice("Measure", MEASURES, (at) => this.show(at))}
        </div>
        ${this.trouble}
        ${[...costs.tables.values()].map(({ name, silent }) =>
          silent ? html`<p class="unasked">Cannot ask ${name}, so its clients are missing: ${silent}. It must also run with --console.</p>` : nothing,
        )}
        ${times.length ? this.charts(times) : html`<p class="waiting">Loading costs</p>`}
      </section>
    `;
  }

  /** @param {number[]} times */
  charts(times) {
    const { costs, measure } = this;
    const title = `${measure.title} by ${costs.grouping.title.toLowerCase()}, highest peaks`;
    return html`<div class="charts">
      <quoin-chart .data=${{ title, unit: "", times, lines: costs.lines(measure).slice(0, MOST_LINES) }}></quoin-chart>
      ${VITALS.map(([name, unit, figure]) => html`<quoin-chart .data=${{ title: name, unit, times, lines: costs.byMember(figure) }}></quoin-chart>`)}
    </div>`;
  }
}

define("quoin-costs", CostCharts, "members");
