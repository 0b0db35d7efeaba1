/** @file Formats numbers, sizes and times for display. */

const numbers = new Intl.NumberFormat("en");
const rough = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });
const UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];

/** @param {number} value */
export const number = (value) => numbers.format(value);

/** @param {number} value */
export const about = (value) => rough.format(value);

/** @param {number} bytes */
export function size(bytes) {
  const unit = Math.min(UNITS.length - 1, Math.max(0, Math.floor(Math.log2(Math.max(1, bytes)) / 10)));
  return `${rough.format(bytes / 1024 ** unit)} ${UNITS[unit]}`;
}

/** @param {number} seconds */
export function duration(seconds) {
  const parts = [
    [Math.floor(seconds / 86400), "d"],
    [Math.floor(seconds / 3600) % 24, "h"],
    [Math.floor(seconds / 60) % 60, "min"],
    [Math.floor(seconds) % 60, "s"],
  ];
  const first = parts.findIndex(([count]) => count);
  return first < 0
    ? "0 s"
    : parts
        .slice(first, first + 2)
        .filter(([count]) => count)
        .map(([count, unit]) => `${count} ${unit}`)
        .join(" ");
}

/** @param {Date} time */
export function moment(time) {
  const at = time.toISOString();
  return `${at.slice(0, 10)} ${at.slice(11, 19)} UTC`;
}

/** Formats a time relative to now. @param {Date} time */
export function distance(time) {
  const seconds = (time.getTime() - Date.now()) / 1000;
  return seconds > 0 ? `in ${duration(seconds)}` : `${duration(-seconds)} ago`;
}

/** @param {number} count @param {string} one @param {string} [many] */
export const counted = (count, one, many = `${one}s`) => `${number(count)} ${count === 1 ? one : many}`;
