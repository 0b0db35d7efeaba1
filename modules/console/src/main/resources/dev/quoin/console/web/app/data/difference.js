/** @typedef {{kind: "same" | "removed" | "added", text: string}} Line */

// The limit on changed lines. A larger diff would be slow to compute and too long to read.
const MOST_CHANGES = 600;

/**
 * Compares two texts line by line with the Myers algorithm.
 *
 * @param {string} before
 * @param {string} after
 * @returns {Line[] | null} null if too many lines differ
 */
export function difference(before, after) {
  const a = before.split("\n");
  const b = after.split("\n");
  let start = 0;
  while (start < a.length && start < b.length && a[start] === b[start]) start++;
  let end = 0;
  while (end < a.length - start && end < b.length - start && a.at(-1 - end) === b.at(-1 - end)) end++;
  const middle = changes(a.slice(start, a.length - end), b.slice(start, b.length - end));
  return middle && [...same(a.slice(0, start)), ...middle, ...same(a.slice(a.length - end))];
}

/** @param {string[]} lines @returns {Line[]} */
const same = (lines) => lines.map((text) => ({ kind: "same", text }));

/** @param {string[]} a @param {string[]} b @returns {Line[] | null} */
function changes(a, b) {
  /**
   * For each number of edits, the furthest index in a that is reached on each diagonal.
   *
   * @type {Map<number, number>[]}
   */
  const steps = [];
  let reached = new Map([[1, 0]]);
  for (let count = 0; count <= Math.min(a.length + b.length, MOST_CHANGES); count++) {
    steps.push(new Map(reached));
    for (let diagonal = -count; diagonal <= count; diagonal += 2) {
      let x = comesDown(reached, diagonal, count) ? (reached.get(diagonal + 1) ?? 0) : (reached.get(diagonal - 1) ?? 0) + 1;
      while (x < a.length && x - diagonal < b.length && a[x] === b[x - diagonal]) x++;
      reached.set(diagonal, x);
      if (x >= a.length && x - diagonal >= b.length) return path(steps, a, b);
    }
  }
  return null;
}

/**
 * Returns true if a diagonal is reached by an insertion rather than a deletion.
 *
 * @param {Map<number, number>} reached @param {number} diagonal @param {number} count
 */
function comesDown(reached, diagonal, count) {
  if (diagonal === -count || diagonal === count) return diagonal === -count;
  return (reached.get(diagonal - 1) ?? -1) < (reached.get(diagonal + 1) ?? -1);
}

/** @param {Map<number, number>[]} steps @param {string[]} a @param {string[]} b @returns {Line[]} */
function path(steps, a, b) {
  /** @type {Line[]} */
  const lines = [];
  let x = a.length;
  let y = b.length;
  for (let count = steps.length - 1; count >= 0; count--) {
    const diagonal = x - y;
    const down = comesDown(steps[count], diagonal, count);
    const from = down ? diagonal + 1 : diagonal - 1;
    const fromX = count === 0 ? 0 : (steps[count].get(from) ?? 0);
    const fromY = count === 0 ? 0 : fromX - from;
    while (x > fromX && y > fromY) {
      lines.push({ kind: "same", text: a[--x] });
      y--;
    }
    if (count > 0) lines.push(down ? { kind: "added", text: b[--y] } : { kind: "removed", text: a[--x] });
  }
  return lines.reverse();
}
