/**
 * Pretty-prints JSON without changing its numbers and strings. Parsing and serializing would round large numbers.
 *
 * @param {string} text
 * @returns {string | null} null if the text is not valid JSON
 */
export function laidOut(text) {
  try {
    JSON.parse(text);
  } catch {
    return null;
  }
  let depth = 0;
  const line = () => `\n${"  ".repeat(depth)}`;
  return text.replace(/"(?:[^"\\]|\\.)*"|[^\s"{}[\],:]+|[{[]\s*[}\]]|[{}[\],:]|\s+/g, (part) => {
    if (/^\s/.test(part)) return "";
    if (part === "{" || part === "[") {
      depth++;
      return part + line();
    }
    if (part === "}" || part === "]") {
      depth--;
      return line() + part;
    }
    if (part === ",") return part + line();
    return part === ":" ? ": " : part.length > 1 && /^[{[]/.test(part) ? part[0] + part.at(-1) : part;
  });
}
