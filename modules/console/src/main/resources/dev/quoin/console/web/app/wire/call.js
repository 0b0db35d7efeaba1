import { decode, encode } from "./protobuf.js";
import { METHODS } from "./messages.js";

/** An API error with its status code, or with the code SILENT if this member did not respond. */
export class Refusal extends Error {
  /** @param {string} code @param {string} text */
  constructor(code, text) {
    super(text);
    this.code = code;
  }
}

/** Emits events if the session expires, and whenever this member responds or fails to respond. */
export const news = new EventTarget();

let token = "";

/** Sets the token for all later requests. An empty string removes it. @param {string} next */
export function useToken(next) {
  token = next;
}

/**
 * Sends a request to a path relative to the console. The custom header proves that it is not a cross-site request.
 *
 * @param {string} path @param {RequestInit} [options]
 */
export async function ask(path, options = {}) {
  /** @type {Record<string, string>} */
  const headers = { "X-Quoin-Console": "1" };
  if (token) headers.Authorization = token;
  let response;
  try {
    response = await fetch(path, { ...options, headers, cache: "no-store", redirect: "error" });
  } catch (error) {
    if (error instanceof DOMException && error.name === "AbortError") throw error;
    news.dispatchEvent(new Event("silent"));
    throw new Refusal("SILENT", "this member is not responding");
  }
  news.dispatchEvent(new Event("answered"));
  return response;
}

/**
 * Converts an error response. An error from another member does not end the session, because a client certificate
 * authenticates the user only to this member.
 *
 * @param {Response} response @param {string} path @returns {Promise<Refusal>}
 */
async function refusal(response, path) {
  const code = response.headers.get("X-Quoin-Code") ?? `HTTP_${response.status}`;
  const text = (await response.text()).trim();
  const strange = code === "UNAUTHENTICATED" || /invalid auth token|user name is empty/.test(text);
  if (strange && !path.startsWith("member/")) {
    news.dispatchEvent(new Event("strange"));
  }
  return new Refusal(code, text.replace(/^etcdserver: /, ""));
}

/**
 * Calls a unary method.
 *
 * @param {keyof typeof METHODS} name
 * @param {any} [request]
 * @param {string} [path] the proxy path, if the call is for another member
 */
export async function call(name, request = {}, path) {
  const [method, question, answer] = METHODS[name];
  const place = path ?? `call/${method}`;
  const response = await ask(place, { method: "POST", body: /** @type {any} */ (encode(question, request)) });
  if (!response.ok) throw await refusal(response, place);
  return decode(answer, new Uint8Array(await response.arrayBuffer()));
}

/**
 * Reads a stream until it ends or the signal is aborted, which also closes it on the member.
 *
 * @param {keyof typeof METHODS} name @param {any} request @param {AbortSignal} [signal]
 * @returns {AsyncGenerator<any>}
 */
export async function* stream(name, request, signal) {
  const [method, question, answer] = METHODS[name];
  const opened = await ask(`open/${method}`, { method: "POST", body: /** @type {any} */ (encode(question, request)) });
  if (!opened.ok) throw await refusal(opened, "");
  const number = await opened.text();
  let over = false;
  try {
    while (!over) {
      const response = await ask(`read/${number}`, { method: "POST", signal });
      if (!response.ok) {
        over = true;
        throw await refusal(response, "");
      }
      over = response.headers.get("X-Quoin-Over") === "true";
      const bytes = new Uint8Array(await response.arrayBuffer());
      const view = new DataView(bytes.buffer);
      for (let at = 0; at < bytes.length; ) {
        const length = view.getUint32(at);
        yield decode(answer, bytes.subarray(at + 4, at + 4 + length));
        at += 4 + length;
      }
    }
  } finally {
    if (!over) ask(`close/${number}`, { method: "POST" }).catch(() => {});
  }
}

/**
 * Fetches the text of an endpoint of this or another member.
 *
 * @param {string} path @param {RequestInit} [options]
 */
export async function page(path, options) {
  const response = await ask(path, options);
  if (!response.ok) throw await refusal(response, path);
  return response.text();
}
