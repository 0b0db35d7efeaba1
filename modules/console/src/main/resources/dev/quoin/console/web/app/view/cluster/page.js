import { cluster } from "../../data/members.js";
import { session } from "../../data/session.js";
import { call } from "../../wire/call.js";
import { distance, moment, number } from "../format.js";
import { Part, define, html, nothing } from "../part.js";
import "./alarms.js";
import "./load.js";
import "./members.js";
import "./prefixes.js";
import "./quotas.js";
import "./upkeep.js";

const SECONDS = 5;
/** The age in milliseconds at which a backup is shown as a problem. The alert uses the same limit. */
const STALE_BACKUP = 5 * 60 * 1000;

/** The cluster overview: the leader, unreachable members and active alarms. */
class Cluster extends Part {
  /** @type {Awaited<ReturnType<typeof cluster>> | null} */
  now = null;
  /** @type {{memberId: bigint, alarm: number}[]} */
  alarms = [];
  alarmError = "";
  /** @type {Promise<unknown> | null} */
  listingAlarms = null;

  begin() {
    this.repeat(SECONDS, () => this.look());
  }

  async look() {
    // Listing alarms needs a quorum. The members must be shown without one, when they matter most.
    this.listingAlarms ??= call("alarm")
      .then(({ alarms }) => Object.assign(this, { alarms, alarmError: "" }))
      .catch((error) => (this.alarmError = `Cannot list the alarms: ${error.message}`))
      .finally(() => {
        this.listingAlarms = null;
        this.redraw();
      });
    this.now = await cluster();
  }

  draw() {
    const { now } = this;
    return html`
      <h1 tabindex="-1">Cluster</h1>
      ${this.trouble} ${now ? this.shown(now) : html`<p class="waiting">Loading members</p>`}
    `;
  }

  /** @param {Awaited<ReturnType<typeof cluster>>} now */
  shown(now) {
    const again = () => this.attempt(() => this.look());
    return html`
      ${this.summary(now)}
      ${this.alarmError ? html`<p class="problem">${this.alarmError}</p>` : nothing}
      <quoin-alarms .alarms=${this.alarms} .members=${now.members} @changed=${again}></quoin-alarms>
      <quoin-members .cluster=${now} @changed=${again}></quoin-members>
      ${this.backup(now)} ${this.election(now)}
      <quoin-load .members=${now.members}></quoin-load>
      ${session.admin ? html`<quoin-quotas></quoin-quotas>` : nothing}
      ${session.admin ? html`<quoin-prefixes .members=${now.members}></quoin-prefixes>` : nothing}
      ${session.admin ? html`<quoin-upkeep .revision=${now.revision} @changed=${again}></quoin-upkeep>` : nothing}
    `;
  }

  /**
   * Renders a one-line status, which screen readers announce when it changes.
   *
   * @param {Awaited<ReturnType<typeof cluster>>} now
   */
  summary({ members, leader }) {
    const silent = members.filter((member) => member.silent);
    const who = members.find((member) => member.id === leader)?.name;
    const bad = silent.length || !who;
    return html`<p class="summary ${bad ? "bad" : "good"}" role="status">
      ${silent.length
        ? `${silent.map((member) => member.name || "a new member").join(", ")} ${silent.length > 1 ? "are" : "is"} unreachable.`
        : members.length > 1
          ? `All ${members.length} members are reachable.`
          : "The member is reachable."}
      ${who ? `${who} is the leader.` : "There is no leader, so writes are blocked."}
    </p>`;
  }

  /** Renders the newest restorable point, if backup is on. @param {Awaited<ReturnType<typeof cluster>>} now */
  backup({ members }) {
    const newest = members.flatMap((member) => member.backup ?? []).sort((one, other) => other.time - one.time)[0];
    if (!newest) return nothing;
    if (!newest.time) {
      return html`<p class="problem">Continuous backup has not reported a restorable point. See the leader's log.</p>`;
    }
    const time = new Date(newest.time);
    const stale = Date.now() - newest.time > STALE_BACKUP;
    return html`<p class=${stale ? "problem" : "election"}>
      Continuous backup can restore up to revision ${number(newest.revision)}, as of
      <time datetime=${time.toISOString()} title=${moment(time)}>${distance(time)}</time>. The newest base was taken
      ${distance(new Date(newest.base))}. ${stale ? "The backup is behind: see the leader's log." : nothing}
    </p>`;
  }

  /** Renders the latest election that any member started. @param {Awaited<ReturnType<typeof cluster>>} now */
  election({ members, term }) {
    const last = members
      .filter((member) => member.election)
      .sort((one, other) => Number(other.election?.time) - Number(one.election?.time))[0];
    if (!last?.election) return nothing;
    const { time, reason } = last.election;
    return html`<p class="election">
      Term ${term}. ${last.name} started the last election <time datetime=${time.toISOString()} title=${moment(time)}>${distance(time)}</time>.
      Reason: ${reason}.
    </p>`;
  }
}

define("quoin-cluster", Cluster);
