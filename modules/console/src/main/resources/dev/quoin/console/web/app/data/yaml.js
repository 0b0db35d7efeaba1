/** @file Formats an object as YAML in the style of kubectl: sorted keys, and lists that are not indented. */

const NOT_A_STRING = /^(|~|null|true|false|y|n|yes|no|on|off|[-+]?\.(inf|nan)|[-+]?(\.\d+|\d[\d_]*(\.\d*)?)(e[-+]?\d+)?|[-+]?0[xob][\da-f_]+|\d+(:[0-5]?\d)+|\d{4}-\d\d?-\d\d?([T ].*)?)$/i;
const SYNTAX = /^[\s,[\]{}#&*!|>'"%@`]|^[-?:](\s|$)|^---|^\.\.\.|:(\s|$)|\s#|\s$|\p{Cc}/u;

/** Formats an object. Properties that are undefined are omitted. @param {unknown} object */
export const yaml = (object) => lines(object).join("\n");

/** @param {any} value @returns {string[]} */
function lines(value) {
  if (Array.isArray(value)) {
    return value.length ? value.flatMap((item) => lines(item).map((line, at) => (at ? "  " : "- ") + line)) : ["[]"];
  }
  if (value === null || typeof value !== "object") return typeof value === "string" ? text(value) : [`${value}`];
  const keys = Object.keys(value).filter((key) => value[key] !== undefined);
  return keys.length ? keys.sort().flatMap((key) => property(quoted(key), value[key])) : ["{}"];
}

/** @param {string} key @param {any} value */
function property(key, value) {
  const nested = lines(value);
  const [first, ...rest] = nested;
  const indent = (/** @type {string} */ line) => `  ${line}`;
  if (value === null || typeof value !== "object" || first === "[]" || first === "{}") return [`${key}: ${first}`, ...rest.map(indent)];
  return [`${key}:`, ...(Array.isArray(value) ? nested : nested.map(indent))];
}

/** Formats a string, as a literal block if it has several lines. @param {string} value */
function text(value) {
  if (!value.includes("\n") || /^\s|\n\n$|[^\P{Cc}\n\t]/u.test(value)) return [quoted(value)];
  return value.endsWith("\n") ? ["|", ...value.slice(0, -1).split("\n")] : ["|-", ...value.split("\n")];
}

/** @param {string} value */
const quoted = (value) => (NOT_A_STRING.test(value) || SYNTAX.test(value) ? JSON.stringify(value) : value);
