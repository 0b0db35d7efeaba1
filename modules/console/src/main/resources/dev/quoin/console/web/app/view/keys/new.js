import { asText, fromText } from "../../data/bytes.js";
import { Part, define, html, nothing } from "../part.js";
import { at } from "./address.js";
import "./edit.js";

/** The form that creates a key. */
class New extends Part {
  /** @type {Uint8Array | null} */
  key = null;

  changed() {
    this.key = null;
  }

  /** @param {SubmitEvent} event */
  choose(event) {
    event.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
    this.key = fromText(String(form.get("key")));
    this.redraw();
  }

  again() {
    this.key = null;
    this.redraw();
  }

  draw() {
    const { key } = this;
    return html`
      <h2>New key</h2>
      <form @submit=${(/** @type {SubmitEvent} */ event) => this.choose(event)}>
        <label>Key <input name="key" class="key" required autocapitalize="none" spellcheck="false" ?readonly=${key !== null}
          .value=${asText(/** @type {any} */ (this).folder) ?? ""} /></label>
        ${key ? nothing : html`<p class="actions"><button class="main">Enter value</button></p>`}
      </form>
      ${key ? html`<quoin-edit .key=${key} .seen=${null} @done=${() => (location.hash = at("key", key))} @left=${() => this.again()}></quoin-edit>` : nothing}
    `;
  }
}

define("quoin-new", New, "folder");
