import { backup } from "../../data/download.js";
import { call } from "../../wire/call.js";
import { number, size } from "../format.js";
import { Part, define, html } from "../part.js";
import { question, say } from "../question.js";

/** The maintenance tasks: backup and compaction. */
class Upkeep extends Part {
  /** @type {AbortController | null} */
  running = null;
  bytes = 0;

  draw() {
    const { revision } = /** @type {any} */ (this);
    return html`
      <section>
        <h2>Upkeep</h2>
        ${this.trouble}
        <div class="tasks">
          <div>
            <h3>Backup</h3>
            <p>The whole store in one file, as <code>snapshot save</code> writes it. This member sends it.</p>
            ${this.running
              ? html`<p role="status">${size(this.bytes)} so far</p>
                  <button @click=${() => this.running?.abort()}>Stop</button>`
              : html`<button @click=${() => this.save()}>Download a backup</button>`}
          </div>
          <div>
            <h3>Compaction</h3>
            <p>The store is at revision ${number(revision)}. Compaction forgets the versions that were replaced before a revision.</p>
            <button @click=${() => this.compact()}>Compact</button>
          </div>
        </div>
      </section>
    `;
  }

  async save() {
    const text = html`<p>The file holds every key and value, and the users with their passwords as hashes.</p>`;
    if ((await question({ title: "Download a backup?", text, yes: "Download" })) === null) return;
    const running = new AbortController();
    this.signal.addEventListener("abort", () => running.abort());
    this.running = running;
    this.bytes = 0;
    const saved = await this.act(() =>
      backup(running.signal, (bytes) => {
        this.bytes = bytes;
        this.redraw();
      }),
    );
    this.running = null;
    this.redraw();
    if (saved) say(`The backup has ${size(this.bytes)}.`);
  }

  async compact() {
    const { revision } = /** @type {any} */ (this);
    const text = html`<p>Older versions of keys are lost. Watches that begin before this revision end.</p>`;
    const word = { label: "Up to revision", value: `${revision}` };
    const typed = await question({ title: "Compact?", text, yes: "Compact", danger: true, word });
    if (typed === null) return;
    await this.act(async () => {
      if (!/^\d{1,15}$/.test(typed)) throw new Error(`"${typed}" is no revision`);
      await call("compact", { revision: Number(typed) });
      say(`Compacted up to revision ${typed}.`);
    });
    this.dispatchEvent(new Event("changed"));
  }
}

define("quoin-upkeep", Upkeep, "revision");
