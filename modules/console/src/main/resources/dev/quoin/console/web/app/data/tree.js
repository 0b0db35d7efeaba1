import { call } from "../wire/call.js";
import { session } from "./session.js";
import { beginsWith, common, compare, equal, isOpen, next, prefixEnd, startingWith } from "./range.js";

/** @file The key tree, in which slashes separate folders. */

const SLASH = 47;
const PAGE = 100;
const KEYS_AT_ONCE = 100;
const NOTHING = new Uint8Array();

/**
 * A folder or a key. A folder's key ends with a slash, and its range is limited to the keys that the user may read.
 *
 * @typedef {{folder: boolean, key: Uint8Array, range: import("./range.js").Range, depth: number, open: boolean,
 *   below: Node[], rest: Uint8Array | null, loading?: Promise<void>}} Node
 *   depth: the length of the parent folders' prefix; rest: the first key of the next page, or null
 */

/** @param {boolean} folder @param {Uint8Array} key @param {import("./range.js").Range} range @param {number} depth @returns {Node} */
const node = (folder, key, range, depth) => ({ folder, key, range, depth, open: false, below: [], rest: range.key });

/** Returns the roots of the tree: all keys, or each range that the user may read. @returns {Node[]} */
export function roots() {
  if (session.admin || !session.known) return [node(true, NOTHING, startingWith(NOTHING), 0)];
  return session.grants
    .filter((grant) => grant.read)
    .map(({ key, rangeEnd }) => node(rangeEnd.length > 0, key, { key, rangeEnd }, 0));
}

/**
 * Loads the next page of a folder's children. A subfolder costs at most one request regardless of its size, because the
 * next request starts after it. A tree with a million keys therefore opens without loading them all. Concurrent
 * calls share one load, because each would otherwise add the same children.
 *
 * @param {Node} folder
 */
export function more(folder) {
  return (folder.loading ??= loadPage(folder).finally(() => delete folder.loading));
}

/** Loads a folder's first page again. Children that still exist keep their state. @param {Node} folder */
export async function reload(folder) {
  const fresh = node(true, folder.key, folder.range, folder.depth);
  await loadPage(fresh);
  folder.below = fresh.below.map((child) => folder.below.find((old) => equal(old.key, child.key)) ?? child);
  folder.rest = fresh.rest;
}

/** @param {Node} folder */
async function loadPage(folder) {
  const { range, below } = folder;
  // A permitted range need not be aligned with a slash. In that case, show the full names of its folders.
  const whole = folder.key.at(-1) !== SLASH || isOpen(range.rangeEnd) || compare(range.rangeEnd, prefixEnd(folder.key)) > 0;
  const depth = whole ? 0 : folder.key.length;
  const most = below.length + PAGE;
  while (folder.rest && below.length < most) {
    const { kvs, more } = await call("range", { key: folder.rest, rangeEnd: range.rangeEnd, limit: KEYS_AT_ONCE, keysOnly: true });
    for (const { key } of kvs) {
      const last = below.at(-1);
      if (!last?.folder || !beginsWith(key, last.key)) below.push(entry(key, depth, range));
    }
    const last = below.at(-1);
    folder.rest = !more || !last ? null : last.folder ? prefixEnd(last.key) : next(last.key);
  }
}

/**
 * Returns the child folder or leaf that a key belongs to. A leading slash does not create a folder.
 *
 * @param {Uint8Array} key @param {number} depth @param {import("./range.js").Range} range
 */
function entry(key, depth, range) {
  const slash = key.indexOf(SLASH, depth || 1);
  if (slash < 0) return node(false, key, range, depth);
  const folder = key.slice(0, slash + 1);
  return node(true, folder, common(range, startingWith(folder)), depth);
}

/** Returns the number of keys in a range. @param {import("./range.js").Range} range @returns {Promise<number>} */
export async function count(range) {
  return (await call("range", { ...range, countOnly: true })).count;
}
