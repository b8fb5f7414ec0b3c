// Reads one key at every member in every read mode, and marks the reads that are provably stale.
import { readKey } from "./api.js";
import { preview } from "./bytes.js";
import { byId } from "./cluster.js";
import { $, element, update } from "./dom.js";

const LEVELS = ["default", "consistent", "stale"];

/** `version` is the highest that any read returned, and `absentAt` the highest log index at which one found no key. */
let state = { key: "" };

export function compareModes(key) {
  state = { key, cells: new Map(), version: 0, absentAt: -1 };
  $("#modes").hidden = !key;
  pollModes();
}

export function pollModes() {
  if (!state.key) return;
  for (const member of byId()) LEVELS.forEach((level) => read(state, member, level));
  render();
}

async function read(seen, member, level) {
  const name = `${member.id} ${level}`;
  const cell = seen.cells.get(name) ?? {};
  seen.cells.set(name, cell);
  cell.overdue = cell.polling;
  if (cell.polling) return;
  cell.polling = true;
  // Only what was seen before this read began can prove it stale.
  const { version, absentAt } = seen;
  const reply = await readKey(member, level, seen.key, cell.reply?.entry);
  const { entry, index } = reply;
  const stale = entry ? entry.version < version || entry.version <= absentAt : entry === null && index < version && absentAt < version;
  if (entry) seen.version = Math.max(seen.version, entry.version);
  if (entry === null && index > seen.absentAt) seen.absentAt = index;
  Object.assign(cell, { reply, stale, polling: false, overdue: false });
  if (seen === state) render();
}

function render() {
  update($("#modes tbody"), byId().map((member) =>
    element("tr", {}, element("th", { scope: "row" }, member.id), ...LEVELS.map((level) => cellOf(member, level)))));
}

function cellOf(member, level) {
  const { reply, stale, overdue } = state.cells.get(`${member.id} ${level}`) ?? {};
  // An earlier value must not pass for the response to a read that is still waiting.
  if (!reply || (overdue && reply.entry !== undefined)) return element("td", {}, element("small", {}, "waiting…"));
  if (reply.status === 307) return element("td", {}, element("small", {}, reply.message));
  if (reply.entry === undefined) return element("td", { className: "unknown" }, element("b", {}, "No value"), element("small", {}, reply.message));
  const node = reply.headers.get("Minos-Node");
  const details = [stale && "stale read", reply.entry && `version ${reply.entry.version}`, node !== member.id && `from ${node}`];
  return element("td", { className: stale ? "failed" : "" },
    element("code", {}, reply.entry ? preview(reply.entry.value) : "(no key)"),
    element("small", {}, details.filter(Boolean).join(", ")));
}
