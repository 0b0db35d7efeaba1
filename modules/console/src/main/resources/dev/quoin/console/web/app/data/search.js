import { stream } from "../wire/call.js";
import { asText } from "./bytes.js";

/**
 * Searches the keys of a range, and optionally the values, for a text and reports progress. The stream applies
 * backpressure, so memory use does not grow with the range.
 *
 * @param {{key: Uint8Array, rangeEnd: Uint8Array}} range
 * @param {string} text empty to match every key
 * @param {{values: boolean, most: number, signal: AbortSignal, found: (kv: any) => void,
 *   looked: (keys: number) => void}} how
 * @returns {Promise<Uint8Array | null>} the last key checked if the result limit was reached, otherwise null
 */
export async function search(range, text, { values, most, signal, found, looked }) {
  const wanted = text.toLowerCase();
  let keys = 0;
  let hits = 0;
  for await (const { part } of stream("rangeStream", { ...range, keysOnly: !values }, signal)) {
    for (const kv of part?.kvs ?? []) {
      keys++;
      if (!wanted || contains(kv.key, wanted) || (values && contains(kv.value, wanted))) {
        found(kv);
        if (++hits === most) {
          looked(keys);
          return kv.key;
        }
      }
    }
    looked(keys);
  }
  return null;
}

/** @param {Uint8Array} bytes @param {string} wanted in lower case */
function contains(bytes, wanted) {
  return (asText(bytes) ?? String.fromCharCode(...bytes.subarray(0, 4096))).toLowerCase().includes(wanted);
}
