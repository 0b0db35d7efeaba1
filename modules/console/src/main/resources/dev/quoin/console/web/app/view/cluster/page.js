import { cluster, nameOf } from "../../data/members.js";
import { session } from "../../data/session.js";
import { news, silent } from "../../wire/connection.js";
import { distance, moment, number } from "../format.js";
import { Part, define, html, nothing } from "../part.js";
import "./alarms.js";
import "./costs.js";
import { headline, unknownHeadline } from "./headline.js";
import "./members.js";
import "./quotas.js";
import "./upkeep.js";

/** @import { ClusterState } from "../../data/members.js" */

const SECONDS = 5;
/** The age in milliseconds at which a backup is shown as a problem. The alert uses the same limit. */
const STALE_BACKUP = 5 * 60 * 1000;

/** The cluster overview: the leader, sick members and active alarms. */
class Cluster extends Part {
  /** @type {ClusterState | null} */
  now = null;
  /** True if a poll has failed, or this member has not responded, since the state was loaded. */
  stale = false;

  begin() {
    const onConnection = () => {
      this.stale ||= silent;
      this.redraw();
    };
    news.addEventListener("connection", onConnection, { signal: this.signal });
    this.repeat(SECONDS, () => this.look());
  }

  async look() {
    try {
      this.now = await cluster();
      this.stale = false;
    } catch (error) {
      this.stale = true;
      throw error;
    }
  }

  draw() {
    const { now, stale } = this;
    return html`
      <h1 tabindex="-1">Cluster</h1>
      ${stale ? unknownHeadline(now?.members ?? [], this.problem) : now ? headline(now) : html`<p class="waiting">Loading members</p>`}
      ${now ? this.shown(now) : nothing}
    `;
  }

  /** @param {ClusterState} now */
  shown(now) {
    const again = () => this.attempt(() => this.look());
    return html`
      <quoin-alarms .alarms=${now.alarms} .members=${now.members} @changed=${again}></quoin-alarms>
      <quoin-members .cluster=${now} .stale=${this.stale} @changed=${again}></quoin-members>
      ${this.stale ? nothing : html`${this.backup(now)} ${this.election(now)}`}
      ${session.admin ? html`<quoin-costs .members=${now.members}></quoin-costs>` : nothing}
      ${session.admin ? html`<quoin-quotas></quoin-quotas>` : nothing}
      ${session.admin ? html`<quoin-upkeep .revision=${now.revision} @changed=${again}></quoin-upkeep>` : nothing}
    `;
  }

  /** Renders the newest restorable point, if backup is on. @param {ClusterState} now */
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

  /** Renders the latest election that any member started. @param {ClusterState} now */
  election({ members, term }) {
    const last = members
      .filter((member) => member.election)
      .sort((one, other) => Number(other.election?.time) - Number(one.election?.time))[0];
    if (!last?.election) return nothing;
    const { time, reason } = last.election;
    return html`<p class="election">
      ${term ? `Term ${term}.` : nothing} ${nameOf(last)} started the last election <time datetime=${time.toISOString()} title=${moment(time)}>${distance(time)}</time>.
      Reason: ${reason}.
    </p>`;
  }
}

define("quoin-cluster", Cluster);
