import { logOut, recognise, session } from "../data/session.js";
import { news } from "../wire/call.js";
import { Part, define, html, nothing } from "./part.js";

/** The pages, each with its route, title, visibility to non-admin users and content. */
const PAGES = [
  { at: "cluster", title: "Cluster", all: true, show: () => html`<quoin-cluster></quoin-cluster>` },
  { at: "keys", title: "Keys", all: true, show: (/** @type {string} */ rest) => html`<quoin-keys .address=${rest}></quoin-keys>` },
  { at: "leases", title: "Leases", all: false, show: () => html`<quoin-leases></quoin-leases>` },
  { at: "locks", title: "Locks", all: false, show: () => html`<quoin-locks></quoin-locks>` },
  { at: "watches", title: "Watches", all: false, show: () => html`<quoin-watches></quoin-watches>` },
  { at: "users", title: "Users", all: false, show: () => html`<quoin-users></quoin-users>` },
];

/** The layout around all pages: the current user, the navigation and the connection status. */
class Shell extends Part {
  /** @type {"starting" | "strange" | "known"} */
  state = "starting";
  silent = false;
  ended = false;

  begin() {
    const { signal } = this;
    addEventListener("hashchange", () => this.go(), { signal });
    news.addEventListener("strange", () => this.state === "known" && this.start(true), { signal });
    news.addEventListener("silent", () => this.hear(false), { signal });
    news.addEventListener("answered", () => this.hear(true), { signal });
    this.start(false);
  }

  /** @param {boolean} ended whether a user was logged in until now */
  async start(ended) {
    this.ended = ended && session.usersOn;
    this.state = "starting";
    const well = await this.attempt(async () => {
      this.state = (await recognise()) ? "known" : "strange";
    });
    if (!well) setTimeout(() => this.signal.aborted || this.start(ended), 2000);
  }

  /** @param {boolean} answers */
  hear(answers) {
    if (this.silent === !answers) return;
    this.silent = !answers;
    this.redraw();
  }

  /** Shows another page and focuses its heading, so that screen readers continue there. */
  go() {
    this.redraw();
    setTimeout(() => {
      const heading = /** @type {HTMLElement | null} */ (this.querySelector("main h1"));
      if (!this.querySelector("main")?.contains(document.activeElement)) heading?.focus();
    });
  }

  leave() {
    logOut();
    this.start(false);
  }

  draw() {
    const [at, ...rest] = location.hash.slice(2).split("/");
    const pages = PAGES.filter((page) => page.all || session.admin);
    const page = pages.find((one) => one.at === at) ?? pages[0];
    const known = this.state === "known";
    document.title = known ? `${page.title} - Quoin` : "Quoin";
    return html`
      <a class="skip" href="#main" @click=${this.skip}>Skip to content</a>
      <header>
        <a class="brand" href="#/cluster"><img src="icon.svg" alt="" width="20" height="20" />Quoin</a>
        ${known
          ? html`<nav aria-label="Pages">
              ${pages.map((one) => html`<a href="#/${one.at}" aria-current=${one === page ? "page" : nothing}>${one.title}</a>`)}
            </nav>`
          : nothing}
        ${known && session.usersOn ? this.user() : nothing}
      </header>
      <p class="silence" role="alert" ?hidden=${!this.silent}>This member is not responding. The page will reconnect automatically.</p>
      <main id="main" tabindex="-1">${this.content(page, rest.join("/"))}</main>
    `;
  }

  user() {
    return html`<p class="user">
      ${session.name}
      ${session.by === "certificate"
        ? html`<small>by certificate</small>`
        : html`<button class="plain" @click=${() => this.leave()}>Log out</button>`}
    </p>`;
  }

  /** @param {typeof PAGES[number]} page @param {string} rest */
  content(page, rest) {
    if (this.state === "known") return page.show(rest);
    if (this.state === "starting") {
      // Checking the session needs a quorum. The Cluster page does not, and shows which members are down.
      return this.problem && !this.silent
        ? html`<p class="problem" role="alert">Cannot check your session (${this.problem}). Only this page is available until the cluster responds.</p>
            <quoin-cluster></quoin-cluster>`
        : html`<p class="waiting">Checking your session</p>${this.trouble}`;
    }
    return html`<quoin-login .ended=${this.ended} @entered=${() => this.start(false)}></quoin-login>`;
  }

  /**
   * Focuses the main content. A plain anchor link would change the URL fragment, which selects the page.
   *
   * @param {Event} event
   */
  skip(event) {
    event.preventDefault();
    document.getElementById("main")?.focus();
  }
}

define("quoin-shell", Shell);
