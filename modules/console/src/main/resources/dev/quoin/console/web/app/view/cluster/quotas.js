import { name } from "../../data/bytes.js";
import { call } from "../../wire/call.js";
import { counted, number, size } from "../format.js";
import { Part, define, html, nothing } from "../part.js";

const SECONDS = 5;
/** The fraction of a limit above which the usage is highlighted. The alert uses the same threshold. */
const NEARLY_USED = 0.8;

/**
 * @typedef {{prefix: Uint8Array, maxBytes: number, maxKeys: number, maxWritesPerSecond: number}} Rule
 * @typedef {{rule: Rule, usedBytes: number, usedKeys: number, counting: boolean, spaceRejections: number, rateRejections: number}} Usage
 */

/** Shows the prefix quotas and their usage, if there are any. */
class Quotas extends Part {
  /** @type {{quotas: Usage[], ignored: number}} */
  list = { quotas: [], ignored: 0 };

  begin() {
    this.repeat(SECONDS, async () => (this.list = await call("quotas")));
  }

  draw() {
    const { quotas, ignored } = this.list;
    if (!quotas.length && !ignored) return nothing;
    return html`
      <section>
        <h2>Prefix quotas</h2>
        ${this.trouble}
        ${ignored
          ? html`<p class="problem">Not enforced: ${counted(ignored, "invalid or surplus rule")} under <code>__quoin/quota/</code>.</p>`
          : nothing}
        <div class="wide"><table>
          <thead><tr>
            <th scope="col">Prefix</th>
            <th scope="col" class="number">Size with history</th>
            <th scope="col" class="number">Keys</th>
            <th scope="col" class="number">Writes per second and member</th>
            <th scope="col" class="number">Rejected by this member</th>
          </tr></thead>
          <tbody>${quotas.map((quota) => html`<tr>
            <td class="key">${name(quota.rule.prefix)}</td>
            <td class="number">${share(quota.usedBytes, quota.rule.maxBytes, size, quota.counting)}</td>
            <td class="number">${share(quota.usedKeys, quota.rule.maxKeys, number, quota.counting)}</td>
            <td class="number">${quota.rule.maxWritesPerSecond ? `at most ${number(quota.rule.maxWritesPerSecond)}` : "unlimited"}</td>
            <td class="number">${number(quota.spaceRejections + quota.rateRejections)}</td>
          </tr>`)}</tbody>
        </table></div>
      </section>
    `;
  }
}

/** @param {number} used @param {number} limit @param {(value: number) => string} format @param {boolean} counting */
function share(used, limit, format, counting) {
  const text = `${counting ? "at least " : ""}${format(used)}${limit ? ` of ${format(limit)}` : ""}`;
  return limit && used > NEARLY_USED * limit ? html`<span class="state bad">${text}</span>` : text;
}

define("quoin-quotas", Quotas);
