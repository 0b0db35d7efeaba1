import { stream } from "../wire/call.js";
import { toBase64 } from "./bytes.js";
import { hex } from "./members.js";

/** @file Downloads: key range exports and backups of the whole store. */

/**
 * Starts a browser download of the given content.
 *
 * @param {BlobPart[]} parts @param {string} name @param {string} type
 */
export function save(parts, name, type = "application/octet-stream") {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(parts, { type }));
  link.download = name;
  link.click();
  // The browser reads the blob asynchronously, so revoke its URL later.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

/**
 * Exports a key range at one revision as JSON lines, with keys and values in base64.
 *
 * @param {{key: Uint8Array, rangeEnd: Uint8Array}} range @param {AbortSignal} signal @param {(keys: number) => void} progress
 */
export async function exportKeys(range, signal, progress) {
  /** @type {BlobPart[]} */
  const parts = [];
  let keys = 0;
  for await (const { part } of stream("rangeStream", range, signal)) {
    const lines = (part?.kvs ?? []).map((/** @type {any} */ kv) => {
      const { createRevision, modRevision, version } = kv;
      const lease = kv.lease ? { lease: hex(kv.lease) } : {};
      return `${JSON.stringify({ key: toBase64(kv.key), value: toBase64(kv.value), createRevision, modRevision, version, ...lease })}\n`;
    });
    // A Blob lets the browser move finished parts to disk.
    parts.push(new Blob(lines));
    keys += lines.length;
    progress(keys);
  }
  save(parts, "keys.jsonl", "application/jsonl");
  return keys;
}

/**
 * Downloads a snapshot in the format of "snapshot save".
 *
 * @param {AbortSignal} signal @param {(bytes: number) => void} progress
 */
export async function backup(signal, progress) {
  /** @type {BlobPart[]} */
  const parts = [];
  let bytes = 0;
  for await (const { blob } of stream("snapshot", {}, signal)) {
    parts.push(new Blob([blob]));
    bytes += blob.length;
    progress(bytes);
  }
  save(parts, `quoin-${new Date().toISOString().slice(0, 19).replace(/:/g, "")}.db`);
  return bytes;
}
