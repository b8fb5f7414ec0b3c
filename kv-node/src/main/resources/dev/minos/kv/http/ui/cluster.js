// Members and leases, each as the members themselves report them.
import { members, ranked, request } from "./api.js";
import { size } from "./bytes.js";
import { $, element, update } from "./dom.js";

const groupsOf = (status) => status.groups ?? [status];
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
const tag = (kind, text) => element("span", { className: "tag " + kind }, text);
const row = (head, ...cells) => element("tr", {}, element("th", { scope: "row" }, ...head), ...cells.map((cell) => element("td", {}, cell)));

// The page's Content-Security-Policy names the members as they were when it was loaded.
const blocked = new Set();
document.addEventListener("securitypolicyviolation", (event) => {
  if (event.effectiveDirective === "connect-src") blocked.add(new URL(event.blockedURI).origin);
});

/** Requests a member's status, unless a request is still open: a paused member must not delay the others. */
export async function pollMember(member) {
  if (member.polling) return undefined;
  member.polling = true;
  const reply = await request(member, "/status");
  member.polling = false;
  member.status = reply.status === 200 ? reply.json : undefined;
  member.problem = blocked.has(member.origin) ? "new address: reload the page" : reply.message;
  if (member.status) {
    member.id ||= member.status.id;
    if (member === ranked()[0]) learnMembers(member.status);
  }
  showMembers();
  return reply.status;
}

function learnMembers(status) {
  const listed = groupsOf(status).flatMap((group) => group.members);
  // The serving node stays first, at the address that is known to work.
  members.splice(1, Infinity, ...members.slice(1).filter((member) => listed.some(({ id }) => id === member.id)));
  for (const { id, http } of listed) {
    if (http && !members.some((member) => member.id === id)) {
      members.push({ id, origin: new URL(`${location.protocol}//${http}`).origin });
    }
  }
}

export const byId = () => members.toSorted((a, b) => a.id.localeCompare(b.id, "en", { numeric: true }));

function showMembers() {
  const reports = members.filter((member) => member.status).map((member) => groupsOf(member.status));
  const highest = (name) => (reports[0] ?? []).map((_, g) => Math.max(...reports.map((groups) => groups[g]?.[name] ?? 0)));
  const terms = highest("term");
  const commits = highest("commit");
  update($("#members tbody"), byId().map((member) => memberRow(member, terms, commits)));

  const led = terms.filter((term, g) => reports.some((groups) => groups[g]?.role === "leader" && groups[g].term === term));
  const ready = members.filter((member) => groupsOf(member.status ?? {}).every((group, g) => group.ready && group.term === terms[g]));
  let summary = tag(ready.length === members.length ? "ok" : "unknown", `${ready.length} of ${members.length} members ready`);
  if (!reports.length) summary = tag("failed", "No member responds");
  else if (led.length < terms.length) summary = tag("failed", terms.length > 1 ? `No leader in ${terms.length - led.length} of ${terms.length} groups` : "No leader");
  update($("#summary"), [summary]);
  const own = members[0].status;
  if (own) update($("#build"), [`served by ${own.id}, version ${own.version}`]);
}

/** With several Raft groups, leaders and terms are listed by group, and the other figures are sums. */
function memberRow({ id, origin, status, problem }, terms, commits) {
  const head = [id + " ", element("small", {}, new URL(origin).host)];
  if (!status) return row(head, problem ? tag("failed", problem) : "…", "", "", "", "", "");
  const groups = groupsOf(status);
  const leading = groups.filter((group) => group.role === "leader");
  const role = leading.length ? "leader" + (groups.length > 1 ? ` of ${leading.length} of ${groups.length} groups` : "") : status.role;
  const deposed = groups.some((group, g) => group.role === "leader" && group.term < terms[g]);
  const lag = sum(groups.map((group, g) => Math.max(0, commits[g] - group.applied)));
  const fullest = groups.reduce((a, b) => (b.usedBytes > a.usedBytes ? b : a));
  return row(
    head,
    deposed ? tag("failed", "deposed leader") : leading.length ? tag("ok", role) : role,
    groups.map((group) => group.leader ?? "none").join(", "),
    groups.map((group) => group.term).join(", "),
    sum(groups.map((group) => group.applied)).toLocaleString("en"),
    lag.toLocaleString("en"),
    !fullest.quotaBytes ? "none" : element("span", {},
      element("meter", { max: fullest.quotaBytes, high: 0.8 * fullest.quotaBytes, optimum: 0, value: fullest.usedBytes }),
      ` ${size(fullest.usedBytes)} of ${size(fullest.quotaBytes)}${groups.length > 1 ? " in the fullest group" : ""}`),
  );
}

function duration(millis) {
  const [unit, length] = [["d", 86_400_000], ["h", 3_600_000], ["min", 60_000]].find(([, each]) => millis >= 2 * each) ?? ["s", 1000];
  return `${+(millis / length).toFixed(1)} ${unit}`;
}

const SHOWN_SESSIONS = 100;
let nextSessionPoll = 0;

/** The list has no pages, so a long one is read less often. */
export async function pollSessions() {
  const [member] = ranked();
  $("#sessions").hidden = groupsOf(member.status ?? {}).length > 1;
  if ($("#sessions").hidden || performance.now() < nextSessionPoll) return;
  nextSessionPoll = Infinity;
  const reply = await request(member, "/v1/session/list?stale");
  const sessions = reply.status === 200 ? reply.json : [];
  nextSessionPoll = performance.now() + 5 * sessions.length;
  const count = sessions.length > SHOWN_SESSIONS ? `${SHOWN_SESSIONS} of ${sessions.length}` : sessions.length || "none";
  update($("#sessions p"), [reply.status === 200 ? `${count} at ${member.id}` : reply.message]);
  $("#sessions .scroll").hidden = !sessions.length;
  update($("#sessions tbody"), sessions.slice(0, SHOWN_SESSIONS).map(({ ID, Name, TTL, LockDelay, Behavior }) =>
    row([ID], Name, TTL || "none", duration(LockDelay / 1e6), Behavior === "delete" ? "deleted" : "released")));
}

let pollingLeases = false;

export async function pollLeases() {
  if (pollingLeases) return;
  pollingLeases = true;
  const reply = await request(ranked()[0], "/lease?level=stale");
  pollingLeases = false;
  const leases = reply.json?.leases ?? [];
  const count = reply.json?.more ? `the ${leases.length} that end soonest` : `${leases.length || "none"} at ${reply.member.id}`;
  update($("#leases p"), [reply.status === 200 ? count : reply.status === 403 ? "need a token that reads every key" : reply.message]);
  $("#leases .scroll").hidden = !leases.length;
  update($("#leases tbody"), leases.map(({ lease, ttlMillis, expires, keyCount }) =>
    row([lease], duration(ttlMillis), new Date(expires).toLocaleString(), keyCount)));
}
