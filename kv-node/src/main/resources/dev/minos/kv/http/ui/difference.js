// Shows where two values differ, line by line.
import { escaped, size } from "./bytes.js";
import { element } from "./dom.js";

const MOST_PLACES = 20;
const LOOKAHEAD_LINES = 200;
const SHOWN_BYTES = 240;
const CONTEXT_BYTES = 40;

const visible = (bytes) => bytes.split("\n").map(escaped).join("↵");
/** Moves an index by `step` until it is not within a UTF-8 character. */
function boundary(bytes, index, step) {
  for (let moves = 0; moves < 3 && index > 0 && /[\x80-\xbf]/.test(bytes.charAt(index)); moves++) index += step;
  return index;
}
const head = (bytes, count) => (bytes.length > count ? visible(bytes.slice(0, boundary(bytes, count, -1))) + "…" : visible(bytes));
const tail = (bytes, count) => (bytes.length > count ? "…" + visible(bytes.slice(boundary(bytes, bytes.length - count, 1))) : visible(bytes));

/** The nearest lines from `i` and `j` on that are equal. */
function nextMatch(a, i, b, j) {
  for (let distance = 0; distance < LOOKAHEAD_LINES; distance++) {
    for (let k = 0; k <= distance; k++) if (i + k < a.length && a[i + k] === b[j + distance - k]) return [i + k, j + distance - k];
  }
  return [a.length, b.length];
}

function* places(a, b) {
  for (let i = 0, j = 0; i < a.length || j < b.length; i++, j++) {
    const [m, n] = nextMatch(a, i, b, j);
    if (m > i || n > j) yield { line: i + 1, stored: a.slice(i, m).join(""), edited: b.slice(j, n).join("") };
    [i, j] = [m, n];
  }
}

/** `bytes`, with a mark on what lies between the start and the end that it shares with `other`. */
function marked(bytes, other) {
  const shorter = Math.min(bytes.length, other.length);
  let start = 0;
  let end = 0;
  while (start < shorter && bytes[start] === other[start]) start++;
  while (start + end < shorter && bytes.at(-1 - end) === other.at(-1 - end)) end++;
  const [from, to] = [boundary(bytes, start, -1), boundary(bytes, bytes.length - end, 1)];
  const own = bytes.slice(from, to);
  const text = own.length > 2 * SHOWN_BYTES ? `${head(own, SHOWN_BYTES)} (${size(own.length)}) ${tail(own, SHOWN_BYTES)}` : visible(own);
  return element("bdi", { dir: "ltr" }, tail(bytes.slice(0, from), CONTEXT_BYTES), element("mark", {}, text), head(bytes.slice(to), CONTEXT_BYTES));
}

export function difference(storedValue, editedValue) {
  const lines = (bytes) => bytes.match(/[^\n]*\n|[^\n]+/g) ?? [];
  const nodes = [];
  for (const { line, stored, edited } of places(lines(storedValue), lines(editedValue))) {
    if (nodes.length === MOST_PLACES) return [...nodes, `There are more differences from line ${line} on.`];
    nodes.push(element("div", {}, element("b", {}, `Line ${line}`), "\nstored: ", marked(stored, edited), "\n yours: ", marked(edited, stored)));
  }
  return nodes;
}
