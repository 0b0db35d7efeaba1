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

/** @typedef {{times: number[], figures: Record<string, number[]>}} History a member's metric samples over time */

/** Returns a counter's per-second rate between consecutive samples. @param {History} history @param {string} name */
export function rate({ times, figures }, name) {
  const counts = figures[name] ?? times.map(() => 0);
  return times.slice(1).map((time, at) => Math.max(0, counts[at + 1] - counts[at]) / ((time - times[at]) / 1000));
}

/**
 * Returns a histogram quantile for each interval between samples, or null for an interval without observations.
 *
 * @param {History} history @param {string} name @param {number} share @returns {(number | null)[]} in seconds
 */
export function quantile({ times, figures }, name, share) {
  const buckets = Object.keys(figures)
    .filter((key) => key.startsWith(`${name}_bucket `))
    .map((key) => ({ bound: Number(key.split(" ")[1].replace("+Inf", "Infinity")), counts: figures[key] }))
    .sort((one, other) => one.bound - other.bound);
  return times.slice(1).map((_, at) => {
    const grown = buckets.map(({ bound, counts }) => ({ bound, count: counts[at + 1] - counts[at] }));
    const all = grown.at(-1)?.count ?? 0;
    return all > 0 ? bounded(grown, all * share) : null;
  });
}

/** Interpolates linearly within a bucket. @param {{bound: number, count: number}[]} buckets @param {number} wanted */
function bounded(buckets, wanted) {
  const at = buckets.findIndex(({ count }) => count >= wanted);
  const before = at > 0 ? buckets[at - 1] : { bound: 0, count: 0 };
  const { bound, count } = buckets[at];
  if (bound === Infinity) return before.bound;
  return before.bound + ((bound - before.bound) * (wanted - before.count)) / Math.max(1, count - before.count);
}
