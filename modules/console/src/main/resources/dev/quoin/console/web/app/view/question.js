import { html, nothing, render } from "../library/lit-html.js";

/**
 * Shows a confirmation dialog. The native dialog element traps keyboard focus, and Escape cancels it.
 *
 * @param {{title: string, text: unknown, yes: string, danger?: boolean,
 *   word?: {label: string, expected?: string, value?: string}}} question
 *   word: an input field, with the required text if only one is accepted
 * @returns {Promise<string | null>} the entered text, which may be empty, or null if the user canceled
 */
export function question({ title, text, yes, danger = false, word }) {
  const before = /** @type {HTMLElement | null} */ (document.activeElement);
  const dialog = document.createElement("dialog");
  dialog.setAttribute("aria-labelledby", "question-title");
  const fits = () => !word?.expected || dialog.querySelector("input")?.value === word.expected;
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    if (fits()) dialog.close("yes");
  };
  render(
    html`<form @submit=${submit}>
      <h2 id="question-title">${title}</h2>
      <div>${text}</div>
      ${word
        ? html`<label>${word.label} <input name="word" required autocomplete="off" .value=${word.value ?? ""} /></label>`
        : nothing}
      <p class="actions">
        <button type="button" @click=${() => dialog.close()}>Cancel</button>
        <button class=${danger ? "danger" : "main"}>${yes}</button>
      </p>
    </form>`,
    dialog,
  );
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      const typed = dialog.querySelector("input")?.value ?? "";
      dialog.remove();
      before?.focus();
      resolve(dialog.returnValue === "yes" ? typed : null);
    });
  });
}

/** Announces the result of an action, including to screen readers. @param {string} text */
export function say(text) {
  const line = document.querySelector("#said");
  if (line) line.textContent = text;
}
