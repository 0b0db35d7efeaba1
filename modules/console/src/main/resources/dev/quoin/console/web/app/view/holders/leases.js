import { name } from "../../data/bytes.js";
import { leaseIds, leases } from "../../data/holders.js";
import { hex } from "../../data/members.js";
import { call } from "../../wire/call.js";
import { counted, duration } from "../format.js";
import { at } from "../keys/address.js";
import { Part, define, html, nothing } from "../part.js";
import { question, say } from "../question.js";

const PAGE = 50;
const SECONDS = 5;
const KEYS = 3;

/** Shows the leases with their remaining TTL and attached keys. */
class Leases extends Part {
  /** @type {bigint[]} */
  ids = [];
  /** @type {import("../../data/holders.js").Lease[] | null} */
  shown = null;
  most = PAGE;

  begin() {
    this.repeat(SECONDS, () => this.look());
  }

  async look() {
    this.ids = await leaseIds();
    this.shown = await leases(this.ids.slice(0, this.most));
  }

  more() {
    this.most += PAGE;
    this.attempt(() => this.look());
  }

  draw() {
    const { shown, ids } = this;
    return html`
      <h1 tabindex="-1">Leases</h1>
      ${this.trouble}
      ${shown ? html`<p>${ids.length ? counted(ids.length, "lease") : "There are no leases."}</p>` : html`<p class="waiting">Loading leases</p>`}
      ${shown?.length ? this.table(shown) : nothing}
      ${ids.length > this.most ? html`<button @click=${() => this.more()}>Show more</button>` : nothing}
    `;
  }

  /** @param {import("../../data/holders.js").Lease[]} shown */
  table(shown) {
    return html`<div class="wide"><table>
      <thead><tr>
        <th scope="col">Lease</th><th scope="col" class="number">Remaining TTL</th><th scope="col" class="number">Granted TTL</th>
        <th scope="col">Keys</th><th scope="col"><span class="unseen">Actions</span></th>
      </tr></thead>
      <tbody>${shown.map((lease) => html`<tr>
        <th scope="row" class="key">${hex(lease.id)}</th>
        <td class="number">${duration(lease.ttl)}</td>
        <td class="number">${duration(lease.granted)}</td>
        <td>
          ${lease.keys.slice(0, KEYS).map((key) => html`<div><a class="key" href=${at("key", key)}>${name(key)}</a></div>`)}
          ${lease.keys.length > KEYS ? `and ${counted(lease.keys.length - KEYS, "other")}` : lease.keys.length ? "" : "none"}
        </td>
        <td><button class="plain" aria-label="Revoke lease ${hex(lease.id)}" @click=${() => this.revoke(lease)}>Revoke</button></td>
      </tr>`)}</tbody>
    </table></div>`;
  }

  /** @param {import("../../data/holders.js").Lease} lease */
  async revoke(lease) {
    const text = html`<p>${lease.keys.length ? `Its ${counted(lease.keys.length, "key")} will be deleted.` : "It has no keys."}</p>`;
    if ((await question({ title: `Revoke lease ${hex(lease.id)}?`, text, yes: "Revoke", danger: true })) === null) return;
    await this.act(async () => {
      await call("revoke", { id: lease.id });
      say("Lease revoked.");
      await this.look();
    });
  }
}

define("quoin-leases", Leases);
