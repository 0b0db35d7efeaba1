import { name } from "../../data/bytes.js";
import { exportKeys } from "../../data/download.js";
import { startingWith } from "../../data/range.js";
import { may } from "../../data/session.js";
import { count } from "../../data/tree.js";
import { counted, number } from "../format.js";
import { Part, define, html, nothing } from "../part.js";
import { say } from "../question.js";
import { at } from "./address.js";
import "./live.js";

const SECONDS = 5;

/** Shows the number of keys under a prefix, and can watch or export them. */
class Folder extends Part {
  /** @type {number | null} */
  keys = null;
  live = false;
  /** @type {AbortController | null} */
  running = null;
  exported = 0;

  begin() {
    this.repeat(SECONDS, () => this.look());
  }

  changed() {
    this.running?.abort();
    Object.assign(this, { keys: null, live: false, running: null, failure: "" });
    if (this.isConnected) this.attempt(() => this.look());
  }

  async look() {
    const { folder } = /** @type {any} */ (this);
    const keys = await count(startingWith(folder));
    if (folder === /** @type {any} */ (this).folder) this.keys = keys;
  }

  async export() {
    const running = new AbortController();
    this.signal.addEventListener("abort", () => running.abort());
    Object.assign(this, { running, exported: 0 });
    this.redraw();
    const well = await this.act(() =>
      exportKeys(startingWith(/** @type {any} */ (this).folder), running.signal, (keys) => {
        this.exported = keys;
        this.redraw();
      }),
    );
    if (this.running === running) this.running = null;
    if (well) say(`${counted(this.exported, "key")} exported.`);
    this.redraw();
  }

  draw() {
    const prefix = /** @type {any} */ (this).folder;
    return html`
      <h2 class="key">${name(prefix)}</h2>
      ${this.trouble}
      <p>${this.keys === null ? "Counting" : counted(this.keys, "key")}</p>
      <p class="actions">
        <button aria-pressed=${this.live} @click=${() => this.watch()}>Watch</button>
        ${this.running
          ? html`<button @click=${() => this.running?.abort()}>Stop the export at ${number(this.exported)}</button>`
          : html`<button @click=${() => this.export()}>Export</button>`}
        ${may("write", startingWith(prefix)) ? html`<a class="button" href=${at("new", prefix)}>New key</a>` : nothing}
      </p>
      ${this.live ? html`<quoin-live .folder=${prefix}></quoin-live>` : nothing}
    `;
  }

  watch() {
    this.live = !this.live;
    this.redraw();
  }
}

define("quoin-folder", Folder, "folder");
