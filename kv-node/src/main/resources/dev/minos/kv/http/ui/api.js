// Requests to the members. The browser calls each one itself, so it reaches members that cannot reach each other.
import { field, fromBuffer, toUrl } from "./bytes.js";

/** Each has an id and an origin, and its last `status` or a `problem`. The serving node is known from the start. */
export const members = [{ id: "", origin: location.origin }];

/** A redirect is never followed, so the token goes only to the address of a member. */
export function open(member, path, { headers, signal, timeoutMillis = 5000, ...options } = {}) {
  const token = sessionStorage.getItem("token");
  return fetch(member.origin + path, {
    ...options,
    headers: { ...headers, ...(token && { Authorization: "Bearer " + token }) },
    signal: AbortSignal.any([AbortSignal.timeout(timeoutMillis), ...(signal ? [signal] : [])]),
    redirect: "manual",
    credentials: "omit",
  });
}

/** Never throws. A reply other than 200 and 304 has a `message` and says whether it is `definite`. */
export async function request(member, path, options) {
  try {
    const response = await open(member, path, options);
    if (response.type === "opaqueredirect") return { member, status: 307, message: "redirects to the leader", definite: true };
    const { status, headers } = response;
    if (headers.get("Content-Type") !== "application/json") {
      return { member, status, headers, bytes: fromBuffer(await response.arrayBuffer()), message: "HTTP " + status };
    }
    const json = await response.json();
    return { member, status, headers, json, message: json.message, definite: json.definite };
  } catch (error) {
    return { member, status: 0, message: error.name === "TimeoutError" ? "no response in time" : "no connection" };
  }
}

/** The members that respond, those with the most recent leader first. */
export function ranked() {
  const score = ({ status }) => (status.ready ? 1 + 2 * status.term + (status.role === "leader") : 0);
  const responding = members.filter((member) => member.status).sort((a, b) => score(b) - score(a));
  return responding.length ? responding : members.slice(0, 1);
}

/** Calls `read(member, level)` for a consistent read, or else for a stale one, whose reply is marked `unconfirmed`. */
export async function freshest(read) {
  const reply = await read(ranked()[0], "consistent");
  if (reply.status > 0 && reply.status < 500) return reply;
  return { ...(await read(ranked()[0], "stale")), unconfirmed: true };
}

export function list(member, level, { prefix, after, limit, signal }) {
  const from = after === undefined ? "" : "&after=" + toUrl(after);
  return request(member, `/key?prefix=${toUrl(prefix)}${from}&limit=${limit}&level=${level}`, { signal });
}

/**
 * Reads a key. A reply that succeeded has an `entry`, null for an absent key, and the log `index` it is at least as new as.
 * The value of the `known` entry is not sent again.
 */
export async function readKey(member, level, key, known) {
  if (key === "." || key === "..") {
    // Browsers remove these from a path, however they are encoded.
    const reply = await list(member, level, { prefix: key, limit: 1 });
    if (reply.status !== 200) return reply;
    const item = reply.json.keys.find((first) => field(first, "key") === key);
    return { ...reply, index: Number(reply.json.index), entry: item ? { ...item, value: field(item, "value") } : null };
  }
  const reply = await request(member, `/key/${toUrl(key)}?level=${level}`, {
    headers: { Accept: "application/octet-stream", ...(known && { "If-None-Match": `"${known.version}"` }) },
  });
  if (![200, 304, 404].includes(reply.status)) return reply;
  const header = (name) => reply.headers.get(name) ?? undefined;
  const entry = reply.status === 404 ? null : {
    value: reply.status === 304 ? known.value : reply.bytes,
    version: Number(header("ETag").replace(/\D/g, "")),
    lease: Number(header("Minos-Lease")) || undefined,
    expires: header("Minos-Expires"),
    flags: header("Minos-Flags"),
    session: header("Minos-Session"),
  };
  return { ...reply, index: Number(header("Minos-Index")), entry };
}

const client = "ui-" + crypto.getRandomValues(new Uint32Array(3)).join("-");
let sequence = 0;

/**
 * Prepares a compare-and-set against the entry `base`, which is null for an absent key and undefined for any state. The returned
 * function sends it, and may be called again: the write takes effect at most once. Its outcome is ok, conflict, failed or unknown.
 */
export function compareAndSet(key, base, operation) {
  const keyBase64 = btoa(key);
  const compare = { keyBase64, ...(base ? { version: base.version } : { absent: true }) };
  const body = JSON.stringify({ compare: base === undefined ? [] : [compare], success: [{ keyBase64, ...operation }] });
  const headers = { "Idempotency-Key": `${client}:${++sequence}` };
  let indeterminate = false;
  return async () => {
    let refusal;
    for (const member of ranked()) {
      const reply = await request(member, "/txn", { method: "POST", headers, body, timeoutMillis: 15_000 });
      if (reply.status === 200) return { outcome: reply.json.succeeded ? "ok" : "conflict", version: reply.json.version };
      // A later refusal says nothing about an earlier attempt.
      indeterminate ||= !reply.definite;
      if (reply.status !== 307) refusal = reply.message;
      if (!reply.definite || ![307, 503].includes(reply.status)) break;
    }
    return { outcome: indeterminate ? "unknown" : "failed", message: refusal ?? "this page cannot reach the leader" };
  };
}
