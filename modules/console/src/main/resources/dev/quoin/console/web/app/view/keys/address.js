import { toAddress } from "../../data/bytes.js";

/**
 * Returns the URL of a key, a folder, or the form for a new key in a folder.
 *
 * @param {"key" | "folder" | "new"} kind @param {Uint8Array} key
 */
export const at = (kind, key) => `#/keys/${kind}/${toAddress(key)}`;
