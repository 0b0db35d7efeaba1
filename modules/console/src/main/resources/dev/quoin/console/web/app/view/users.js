import { label } from "../data/bytes.js";
import { session } from "../data/session.js";
import { call } from "../wire/call.js";
import { range } from "./holders/watches.js";
import { Part, define, html, nothing } from "./part.js";

const READ = 0;
const WRITE = 1;

/** @typedef {{key: Uint8Array, rangeEnd: Uint8Array, type: number}} Permission */

/** Shows users with their roles, and roles with their permissions. */
class Users extends Part {
  /** @type {{name: string, roles: string[]}[] | null} */
  users = null;
  /** @type {{name: string, permissions: Permission[]}[]} */
  roles = [];

  begin() {
    this.repeat(10, async () => {
      const [{ users }, { roles }] = await Promise.all([call("users"), call("roles")]);
      this.roles = await Promise.all(roles.map(async (/** @type {string} */ role) => ({ name: role, ...(await call("role", { role })) })));
      this.users = await Promise.all(users.map(async (/** @type {string} */ name) => ({ name, ...(await call("user", { name })) })));
    });
  }

  draw() {
    const { users, roles } = this;
    return html`
      <h1 tabindex="-1">Users and roles</h1>
      ${this.trouble}
      ${session.usersOn ? nothing : html`<p>Authentication is disabled: every client has full access.</p>`}
      ${users?.length
        ? html`<table>
            <caption>Users</caption>
            <thead><tr><th scope="col">User</th><th scope="col">Roles</th></tr></thead>
            <tbody>${users.map((user) => html`<tr><th scope="row">${label(user.name)}</th><td>${user.roles.map(label).join(", ") || "none"}</td></tr>`)}</tbody>
          </table>`
        : html`<p class=${users ? "" : "waiting"}>${users ? "There are no users." : "Loading users"}</p>`}
      ${roles.length
        ? html`<table>
            <caption>Roles</caption>
            <thead><tr><th scope="col">Role</th><th scope="col">Permissions</th></tr></thead>
            <tbody>${roles.map((role) => html`<tr><th scope="row">${label(role.name)}</th><td>${this.rights(role)}</td></tr>`)}</tbody>
          </table>`
        : nothing}
    `;
  }

  /** @param {{name: string, permissions: Permission[]}} role */
  rights({ name, permissions }) {
    if (name === "root") return "everything";
    if (!permissions.length) return "nothing";
    return permissions.map((one) => html`<div>
      ${one.type === READ ? "read" : one.type === WRITE ? "write" : "read and write"} <span class="key">${range(one)}</span>
    </div>`);
  }
}

define("quoin-users", Users);
