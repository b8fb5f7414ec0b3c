// One page of one level of the keys, where "/" separates folders.
import { freshest, list, open } from "./api.js";
import { escaped, field, preview, toUrl } from "./bytes.js";
import { $, element, note, sleep, update } from "./dom.js";

const PAGE = 50;
/** Appended to a folder, it sorts after all but the most unusual keys in it. */
const END = "\xff".repeat(8);

let prefix;
let selected = "";
/** The last row of each earlier page. */
let earlier = [];
let rows = [];
let following = new AbortController();

export const address = (wanted, key) => `#prefix=${toUrl(wanted)}&key=${toUrl(key)}`;
export const addressOf = (key) => address(prefix, key);
export const folder = () => prefix.slice(0, prefix.lastIndexOf("/") + 1);

export function showTree(wanted, key) {
  selected = key;
  if (wanted !== prefix) {
    prefix = wanted;
    turnTo([]);
  }
  render();
}

function turnTo(pages) {
  earlier = pages;
  rows = [];
  note($("#listing"), "", "Loading…");
  following.abort();
  following = new AbortController();
  // The focused row or button may be about to go.
  follow(following.signal, document.activeElement.matches("#rows a, #path a, #paging button"));
  render();
}

/** Seeks past each folder, so that a page costs at most about one request a row, however many keys there are. */
async function readPage(signal) {
  const query = { prefix, signal, limit: PAGE + 1 };
  const found = [];
  let last = earlier.at(-1);
  query.after = last && last.name + (last.isFolder ? END : "");
  const first = await freshest((member, level) => list(member, level, query));
  // A member's state never goes back, so the other reads need no confirmation of their own.
  for (let reply = first; ; reply = await list(first.member, "stale", query)) {
    if (reply.status !== 200) return reply;
    const before = found.length;
    for (const item of reply.json.keys) {
      query.after = field(item, "key");
      const slash = query.after.indexOf("/", query.prefix.length);
      const name = slash < 0 ? query.after : query.after.slice(0, slash + 1);
      if (name === last?.name) continue;
      last = { name, isFolder: slash >= 0, isLocked: slash < 0 && "session" in item, preview: slash < 0 ? preview(field(item, "value")) : "›" };
      found.push(last);
    }
    if (found.length > PAGE || !reply.json.more) return { ...first, found };
    if (last.isFolder && query.after < last.name + END) query.after = last.name + END;
    query.limit = Math.min(PAGE + 1, 4 * (found.length - before) || PAGE);
  }
}

/** Lists the page again after each change under the prefix, and spends at most a quarter of the time on that. */
async function follow(signal, takeFocus) {
  while (!signal.aborted) {
    const start = performance.now();
    const page = await readPage(signal);
    if (signal.aborted) return;
    if (earlier.length && page.found?.length === 0) return turnTo(earlier.slice(0, -1));
    showPage(page);
    if (takeFocus) ($("#rows a") ?? $("#prefix")).focus();
    takeFocus = false;
    const rest = sleep(page.found ? Math.max(300, 3 * (performance.now() - start)) : 2000);
    if (page.found) await nextChange(page, signal);
    await rest;
    while (document.hidden) await sleep(300);
  }
}

/** Ends the watch at its first event: a busy store would send more than a page can use. */
async function nextChange({ member, json, unconfirmed }, signal) {
  try {
    const path = `/watch?prefix=${toUrl(prefix)}&after=${json.index}`;
    const response = await open(member, path, { signal, timeoutMillis: unconfirmed ? 1000 : 10_000 });
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    for (let text = ""; !/^event:/m.test(text); ) {
      const { value, done } = await reader.read();
      if (done) return;
      text += value;
    }
    await reader.cancel();
  } catch {
    // The next listing shows whether the member has a problem.
  }
}

function showPage({ found, unconfirmed, member, status, message }) {
  rows = found?.slice(0, PAGE) ?? [];
  $("#previous").disabled = !earlier.length;
  $("#next").disabled = !(found?.length > PAGE);
  $("#paging").hidden = $("#previous").disabled && $("#next").disabled;
  update($("#page"), [`Page ${earlier.length + 1}`]);
  if (!found) note($("#listing"), "failed", `Cannot list keys: ${message}.${status === 403 ? " Search for a prefix that the token may read." : ""}`);
  else if (unconfirmed) note($("#listing"), "unknown", `No quorum confirmed this list. It is the state of ${member.id}, and may be stale.`);
  else note($("#listing"), "", rows.length ? "" : prefix ? "No keys begin with that. The search is by prefix." : "No keys.");
  render();
}

function render() {
  const segments = folder().match(/[^/]*\//g) ?? [];
  update($("#path"), ["All keys", ...segments].map((segment, depth) =>
    element("a", { href: address(segments.slice(0, depth).join(""), selected) }, escaped(segment))));
  update($("#rows"), rows.map((row) => {
    const link = row.isFolder
      ? { href: address(row.name, selected), className: "folder" }
      : { href: address(prefix, row.name), ariaCurrent: row.name === selected };
    const name = element("span", {}, escaped(row.name.slice(folder().length)) || "(the folder's own key)");
    const lock = row.isLocked ? [element("b", { className: "tag unknown" }, "locked")] : [];
    return element("li", {}, element("a", { ...link, title: escaped(row.name) }, name, ...lock, element("small", {}, row.preview)));
  }));
}

$("#next").onclick = () => rows.length && turnTo([...earlier, rows.at(-1)]);
$("#previous").onclick = () => turnTo(earlier.slice(0, -1));
$("#keys").onkeydown = (event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const stops = [$("#prefix"), ...document.querySelectorAll("#rows a")];
  if (!step || !stops.includes(event.target)) return;
  event.preventDefault();
  stops[stops.indexOf(event.target) + step]?.focus();
};
