import { escaped, name, visible } from "../../data/bytes.js";
import { kubernetesKind } from "../../data/kubernetes.js";
import { startingWith } from "../../data/range.js";
import { isSecret } from "../../data/secrets.js";
import { Refusal, stream } from "../../wire/call.js";
import { number } from "../format.js";
import { Part, define, html, nothing } from "../part.js";
import { at } from "./address.js";

const MOST = 200;
const DELETE = 1;
const AGAIN_MILLIS = 1000;

/** Adds the kind of a Kubernetes object, or the start of any other value. @param {{type: number, kv: any}} event */
function summarized(event) {
  const { value } = event.kv;
  return { ...event, summary: isSecret(value) ? "Secret" : escaped(kubernetesKind(value)) || visible(value.subarray(0, 120)) };
}

/** Shows live changes, newest first. After a disconnect it resumes from the next revision, so no event is lost. */
class Live extends Part {
  /** @type {{type: number, kv: any, summary: string}[]} */
  events = [];
  /** The revision to resume from, or 0 until the watch is created. */
  next = 0;
  paused = false;

  begin() {
    this.follow();
  }

  async follow() {
    const { signal } = this;
    while (!signal.aborted) {
      await this.attempt(() => this.read(signal));
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MILLIS));
    }
  }

  /** @param {AbortSignal} signal */
  async read(signal) {
    const create = { ...startingWith(/** @type {any} */ (this).folder), startRevision: this.next };
    for await (const { header, created, canceled, compactRevision, cancelReason, events } of stream("watch", { create }, signal)) {
      if (canceled) {
        // Earlier events were compacted, so resume from the compact revision.
        if (compactRevision) this.next = compactRevision;
        throw new Refusal("CANCELLED", cancelReason || "changes were missed: they were compacted");
      }
      this.next = Math.max(this.next, created && !this.next ? header.revision + 1 : 0, ...events.map((/** @type {any} */ one) => one.kv.modRevision + 1));
      this.events = [...events.slice(-MOST).reverse().map(summarized), ...this.events].slice(0, MOST);
      this.problem = "";
      if (!this.paused) this.redraw();
    }
  }

  draw() {
    return html`
      <section aria-label="Changes">
        <p class="actions">
          <button aria-pressed=${this.paused} @click=${() => this.pause()}>Pause</button>
          ${this.events.length ? nothing : html`<span role="status">${this.next ? `Nothing has changed since revision ${number(this.next - 1)}.` : "Starting the watch"}</span>`}
        </p>
        ${this.trouble}
        <ol class="events" role="log" aria-live="off" aria-label="Changes, the newest first">
          ${this.events.map(({ type, kv, summary }) => html`<li>
            <span class="number">${number(kv.modRevision)}</span>
            <span class="state ${type === DELETE ? "bad" : "good"}">${type === DELETE ? "deleted" : kv.version === 1 ? "created" : "put"}</span>
            <a class="key" href=${at("key", kv.key)}>${name(kv.key)}</a>
            <span class="glance">${summary}</span>
          </li>`)}
        </ol>
      </section>
    `;
  }

  pause() {
    this.paused = !this.paused;
    this.redraw();
  }
}

define("quoin-live", Live, "folder");
