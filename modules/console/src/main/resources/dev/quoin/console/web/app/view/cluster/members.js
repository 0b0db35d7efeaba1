import { hex } from "../../data/members.js";
import { session } from "../../data/session.js";
import { call, page } from "../../wire/call.js";
import { duration, moment, number, size } from "../format.js";
import { Part, define, html, nothing } from "../part.js";
import { question, say } from "../question.js";

const SOON_DAYS = 30;

/** @typedef {import("../../data/members.js").Member} Member */

/** Shows a table with the status that each member reports. */
class Members extends Part {
  draw() {
    const { members } = /** @type {any} */ (this).cluster;
    const newest = Math.max(...members.map((/** @type {Member} */ member) => member.applied));
    return html`
      ${this.trouble}
      <div class="wide">
        <table class="members">
          <caption>Members</caption>
          <thead>
            <tr>
              <th scope="col">Name</th><th scope="col">State</th><th scope="col">Version</th>
              <th scope="col" class="number">Term</th><th scope="col" class="number">Lag</th>
              <th scope="col" class="number">Size</th><th scope="col" class="number">On disk</th>
              <th scope="col">Certificate expiry</th>
              ${session.admin ? html`<th scope="col"><span class="unseen">Actions</span></th>` : nothing}
            </tr>
          </thead>
          <tbody>
            ${members.map((/** @type {Member} */ member) => this.row(member, newest))}
          </tbody>
        </table>
      </div>
    `;
  }

  /** @param {Member} member @param {number} newest */
  row(member, newest) {
    const state = member.silent ? "unreachable" : member.leads ? "leader" : member.learner ? "learner" : "follower";
    const name = html`<th scope="row">${member.name || hex(member.id)} ${member.here ? html`<small>this member</small>` : nothing}</th>`;
    const action = session.admin ? html`<td>${this.action(member)}</td>` : nothing;
    if (member.silent) {
      return html`<tr class="silent">${name}<td><span class="state bad">${state}</span></td><td colspan="6">${member.silent}</td>${action}</tr>`;
    }
    const behind = newest - member.applied;
    return html`<tr>
      ${name}
      <td>
        <span class="state ${member.leads ? "good" : ""}">${state}</span>
        ${member.condition ? html`<span class="state bad">${member.condition}</span>` : nothing}
      </td>
      <td>${member.version}</td>
      <td class="number">${member.term ?? "?"}</td>
      <td class="number">${behind ? `${number(behind)} entries` : "-"}</td>
      <td class="number">${size(member.inUse)} of ${size(member.quota)}</td>
      <td class="number">${size(member.size)}</td>
      <td>${this.certificates(member)}</td>
      ${action}
    </tr>`;
  }

  /** @param {Member} member */
  certificates({ certificates }) {
    if (!certificates.length) return "none";
    return certificates.map(({ listener, until }) => {
      const seconds = (until.getTime() - Date.now()) / 1000;
      const soon = seconds < SOON_DAYS * 86400;
      return html`<div class=${soon ? "bad" : ""} title=${moment(until)}>
        ${listener}: ${seconds > 0 ? (soon ? `${duration(seconds)} left` : moment(until).slice(0, 10)) : "expired"}
      </div>`;
    });
  }

  /** @param {Member} member */
  action(member) {
    return member.leads || member.silent || member.learner
      ? nothing
      : html`<button class="plain" @click=${() => this.lead(member)} aria-label="Make ${member.name} leader">Make leader</button>`;
  }

  /** Transfers leadership. The request must go to the current leader. @param {Member} member */
  async lead(member) {
    const { members, leader } = /** @type {any} */ (this).cluster;
    const text = html`<p>Writes wait until ${member.name} is the leader, usually for a few milliseconds.</p>`;
    if ((await question({ title: `Transfer leadership to ${member.name}?`, text, yes: "Make leader" })) === null) return;
    const here = members.some((/** @type {Member} */ one) => one.here && one.id === leader);
    await this.act(async () => {
      if (!here && session.by === "certificate") throw new Error("a client certificate authenticates you only to this member: open the leader's console");
      if (here) await call("moveLeader", { targetId: member.id });
      else await page(`member/${hex(leader)}/move-leader`, { method: "POST", body: JSON.stringify({ targetID: `${member.id}` }) });
      say(`${member.name} is the leader.`);
    });
    this.dispatchEvent(new Event("changed"));
  }
}

define("quoin-members", Members, "cluster");
