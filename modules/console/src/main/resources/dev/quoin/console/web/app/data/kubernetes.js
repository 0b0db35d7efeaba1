import { decode, fields } from "../wire/protobuf.js";
import { asText, fromText, toBase64 } from "./bytes.js";
import { beginsWith } from "./range.js";

/**
 * @file Decodes objects stored by kube-apiserver: a protobuf message in an envelope that names its type. Fields common
 * to all objects are shown by name, and the others by field number.
 */

const MAGIC = fromText("k8s\0");
const ENCRYPTED = fromText("k8s:enc:");
const MOST_DEPTH = 24;

const time = { 1: ["seconds", "int"] };
const pair = { 1: ["key", "string"], 2: ["value", "string"] };
const owner = { 1: ["kind", "string"], 3: ["name", "string"], 5: ["apiVersion", "string"] };
const metadata = {
  1: ["name", "string"],
  3: ["namespace", "string"],
  5: ["uid", "string"],
  7: ["generation", "int"],
  8: ["creationTimestamp", time],
  9: ["deletionTimestamp", time],
  11: ["labels", pair, "many"],
  12: ["annotations", pair, "many"],
  13: ["ownerReferences", owner, "many"],
  14: ["finalizers", "string", "many"],
};
const envelope = { 1: ["type", { 1: ["apiVersion", "string"], 2: ["kind", "string"] }], 2: ["object", "bytes"] };
const lease = {
  1: ["holderIdentity", "string"],
  2: ["leaseDurationSeconds", "int"],
  3: ["acquireTime", time],
  4: ["renewTime", time],
  5: ["leaseTransitions", "int"],
};

/**
 * Returns the Kubernetes object in a value, for display as JSON, or null if there is none.
 *
 * @param {Uint8Array} value @returns {any}
 */
export function kubernetes(value) {
  if (beginsWith(value, ENCRYPTED)) return { encrypted: "by the API server, which holds the only key" };
  if (!beginsWith(value, MAGIC)) return null;
  try {
    const { type, object } = decode(envelope, value.subarray(MAGIC.length));
    if (object[0] === 123) return JSON.parse(asText(object) ?? "null");
    const shown = { apiVersion: type?.apiVersion ?? "", kind: type?.kind ?? "", metadata: {} };
    const rest = /** @type {Record<string, any>} */ ({});
    for (const [number, bytes] of fields(object)) {
      if (number === 1 && bytes instanceof Uint8Array) shown.metadata = plain(decode(metadata, bytes));
      else if (number === 2 && shown.kind === "Lease" && bytes instanceof Uint8Array) rest.spec = plain(decode(lease, bytes));
      else add(rest, number, bytes, 0);
    }
    return { ...shown, ...rest };
  } catch {
    return null;
  }
}

/**
 * Omits unset fields, and converts timestamps and labels to their usual notation.
 *
 * @param {any} message @returns {any}
 */
function plain(message) {
  /** @type {Record<string, any>} */
  const shown = {};
  for (const [name, value] of Object.entries(message)) {
    if (name.endsWith("Time") || name.endsWith("Timestamp")) {
      if (value?.seconds) shown[name] = new Date(value.seconds * 1000).toISOString();
    } else if (name === "labels" || name === "annotations") {
      if (value.length) shown[name] = Object.fromEntries(value.map((/** @type {any} */ one) => [one.key, one.value]));
    } else if (value && (!Array.isArray(value) || value.length)) {
      shown[name] = value;
    }
  }
  return shown;
}

/** @param {Record<string, any>} to @param {number} number @param {bigint | Uint8Array} value @param {number} depth */
function add(to, number, value, depth) {
  const name = `field ${number}`;
  const read = value instanceof Uint8Array ? guess(value, depth) : Number(BigInt.asIntN(64, value));
  if (name in to) to[name] = [].concat(to[name], read);
  else to[name] = read;
}

/**
 * Guesses whether a field without a schema is a string, a message or binary data. A string must not start with a
 * control character.
 *
 * @param {Uint8Array} bytes @param {number} depth @returns {any}
 */
function guess(bytes, depth) {
  const text = asText(bytes);
  if (text !== null && !/[\u0000-\u0008\u000e-\u001f]/.test(text) && !/^[\n\t\r]/.test(text)) return text;
  try {
    if (depth > MOST_DEPTH) throw new RangeError("too deep");
    const message = {};
    for (const [number, value] of fields(bytes)) add(message, number, value, depth + 1);
    return message;
  } catch {
    return text ?? `base64:${toBase64(bytes)}`;
  }
}
