/** @typedef {{name: string, labels: Record<string, string>, value: number}} Series */

/**
 * Parses the named metrics from the text format of /metrics.
 *
 * @param {string} text @param {Set<string>} names @returns {Series[]}
 */
export function read(text, names) {
  const found = [];
  for (const line of text.split("\n")) {
    const end = line.search(/[{ ]/);
    const name = line.slice(0, end);
    if (end < 0 || !names.has(name)) continue;
    /** @type {Record<string, string>} */
    const labels = {};
    for (const [, label, value] of line.matchAll(/([a-zA-Z_]\w*)="((?:[^"\\]|\\.)*)"/g)) {
      labels[label] = value.replace(/\\(.)/g, (_, one) => (one === "n" ? "\n" : one));
    }
    found.push({ name, labels, value: Number(line.slice(line.lastIndexOf(" ") + 1)) });
  }
  return found;
}
