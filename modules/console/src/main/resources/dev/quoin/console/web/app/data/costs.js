import { call } from "../wire/call.js";
import { Refusal, isSilence } from "../wire/connection.js";
import { label, name } from "./bytes.js";
import { hex, nameOf } from "./members.js";

/** @file Loads the cost tables of all members, and merges them by minute. */

const MINUTE = 60_000;
const KEPT_MINUTES = 120;
/** A member's timer may begin a minute slightly early. */
const EARLY = 1000;
/** Keeps the first seconds of the current minute from looking like a spike. */
const MIN_SECONDS = 10;
/** The timeout in seconds. It exceeds the time after which this member gives up on another member. */
const TIMEOUT = 8;

/**
 * The groupings, with their numbers in the request.
 *
 * @type {{title: string, number: number, of: (row: any) => string}[]}
 */
export const GROUPINGS = [
  { title: "User", number: 1, of: (row) => label(row.user) },
  { title: "Client", number: 2, of: (row) => label(row.client) },
  { title: "Prefix", number: 3, of: (row) => name(row.prefix) },
  { title: "Method", number: 4, of: (row) => label(row.method) },
];

/** @typedef {{title: string, gauge?: boolean, of: (row: any) => number}} Measure */

/** @type {Measure[]} */
export const MEASURES = [
  { title: "Calls/s", of: (row) => row.calls },
  { title: "Errors/s", of: (row) => row.errors },
  { title: "Examined keys/s", of: (row) => row.examinedKeys },
  { title: "Deleted keys/s", of: (row) => row.deletedKeys },
  { title: "Received KiB/s", of: (row) => row.requestBytes / 1024 },
  { title: "Sent KiB/s", of: (row) => row.responseBytes / 1024 },
  { title: "Watches", gauge: true, of: (row) => row.watches },
  { title: "Leases", gauge: true, of: (row) => row.leases },
];

/** @typedef {{name: string, minutes: Map<number, any>, silent: string}} Table a member's minutes, by their start */

/** The costs of a cluster in one grouping. Each refresh fetches only the minutes that have changed. */
export class Costs {
  /** @type {Map<bigint, Table>} */
  tables = new Map();
  refreshed = 0;

  /** @param {(typeof GROUPINGS)[number]} grouping */
  constructor(grouping) {
    this.grouping = grouping;
  }

  /** @param {import("./members.js").Member[]} members */
  async refresh(members) {
    const begun = Date.now();
    const tables = await Promise.all(members.map((member) => this.#load(member, begun - this.refreshed + MINUTE)));
    this.tables = new Map(members.map((member, at) => [member.id, tables[at]]));
    this.refreshed = begun;
  }

  /** @param {import("./members.js").Member} member @param {number} missedMillis @returns {Promise<Table>} */
  async #load(member, missedMillis) {
    const known = this.tables.get(member.id);
    const minutes = new Map(known?.minutes);
    const request = { by: this.grouping.number, fromNumber: 0, maxAgeMillis: known && !known.silent ? Math.max(missedMillis, MINUTE) : 0 };
    const path = member.here ? undefined : `member/${hex(member.id)}/costs`;
    let silent = "";
    try {
      for (let more = true; more; ) {
        const response = await call("costs", request, { path, timeout: TIMEOUT });
        for (const minute of response.minutes) {
          minutes.set(Math.floor((minute.startMillis + EARLY) / MINUTE) * MINUTE, minute);
          request.fromNumber = minute.number + 1;
        }
        more = response.more;
        if (response.disabled) silent = "its cost table is turned off";
      }
    } catch (error) {
      if (member.here || !(error instanceof Refusal) || isSilence(error)) throw error;
      silent = error.message || error.code;
    }
    const oldest = Math.max(...minutes.keys()) - KEPT_MINUTES * MINUTE;
    return { name: nameOf(member), minutes: new Map([...minutes].filter(([start]) => start >= oldest)), silent };
  }

  /** Returns the start of each minute that any member has, ascending. */
  times() {
    return [...new Set([...this.tables.values()].flatMap((table) => [...table.minutes.keys()]))].sort((one, other) => one - other);
  }

  /**
   * Returns one line for each name, with the sum over all members. The line with the highest peak is first, so that a
   * short flood is not hidden by steady clients.
   *
   * @param {Measure} measure
   */
  lines(measure) {
    const times = this.times();
    /** @type {Map<string, number[]>} */
    const lines = new Map();
    for (const table of this.tables.values()) {
      times.forEach((time, at) => {
        const minute = table.minutes.get(time);
        const divisor = measure.gauge || !minute ? 1 : Math.max(MIN_SECONDS, minute.durationMillis / 1000);
        for (const row of minute?.rows ?? []) {
          const key = this.grouping.of(row) || "(none)";
          const values = lines.get(key) ?? times.map(() => 0);
          values[at] += measure.of(row) / divisor;
          lines.set(key, values);
        }
      });
    }
    return [...lines]
      .map(([key, values]) => ({ name: key, values, peak: Math.max(...values) }))
      .filter((line) => line.peak > 0)
      .sort((one, other) => other.peak - one.peak);
  }

  /** Returns one line for each member. @param {(minute: any) => number | null} figure null if it is unknown */
  byMember(figure) {
    const times = this.times();
    return [...this.tables.values()]
      .filter((table) => table.minutes.size)
      .map((table) => ({ name: table.name, values: times.map((time) => (table.minutes.has(time) ? figure(table.minutes.get(time)) : null)) }));
  }
}
