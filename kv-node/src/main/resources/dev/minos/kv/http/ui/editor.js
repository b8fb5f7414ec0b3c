// Shows and edits one key. Every write is a compare-and-set against the entry that the user has seen.
import { compareAndSet, freshest, readKey } from "./api.js";
import { bestFormat, escaped, fits, formats, fromBuffer, size, toArray } from "./bytes.js";
import { $, element, note, update } from "./dom.js";

/** A text area is slow with more; such a value is shown whole only on request. */
const LARGE_BYTES = 64 << 10;
const PREVIEW_BYTES = 2048;

/**
 * The open key. `base` is the entry that the edit started from, and `latest` the last one read; either is null for an absent
 * key. `held` is the whole value behind a preview. `writes` tells a read that a write overtook it.
 */
let state = { key: "", base: null, held: "", format: "text" };

const draft = () => (state.format === "preview" ? state.held : formats[state.format].parse($("#value").value));
const inConflict = () => state.latest !== undefined && state.latest?.version !== state.base?.version;
const beginning = (bytes) => formats[bestFormat(bytes)].show(bytes.slice(0, PREVIEW_BYTES)) ?? escaped(bytes.slice(0, PREVIEW_BYTES));
const shortened = (bytes) => beginning(bytes) + (bytes.length > PREVIEW_BYTES ? `\n… ${size(bytes.length)} in all` : "");
const lockWarning = (entry) => (entry?.session ? `Locked by session ${entry.session}. Its holder may rely on this key. ` : "");

export const hasUnsavedEdit = () => state.writing || draft() !== (state.base?.value ?? "");

export function openKey(key) {
  state = { key, base: null, writes: 0 };
  $("#key").value = escaped(key);
  $("#fields").disabled = !key;
  $("#keep").checked = true;
  report("", "");
  load(null);
  pollKey();
}

function setDraft(bytes, format = bytes.length > LARGE_BYTES ? "preview" : bestFormat(bytes)) {
  Object.assign(state, { format, held: bytes });
  $("#format").value = format;
  $("#value").readOnly = format === "preview";
  $("#value").value = format === "preview" ? shortened(bytes) : formats[format].show(bytes);
}

function load(entry) {
  state.base = entry;
  setDraft(entry?.value ?? "");
  render();
}

export async function pollKey() {
  const polled = state;
  const { key, writes } = polled;
  if (!key || polled.polling || polled.writing) return;
  polled.polling = true;
  const reply = await freshest((member, level) => readKey(member, level, key, polled.latest));
  polled.polling = false;
  if (polled !== state) return;
  if (writes !== state.writes) return pollKey();
  state.problem = reply.entry === undefined ? reply.message : reply.unconfirmed && "no quorum: may be stale";
  // A stale read must not replace a newer entry.
  if (reply.entry !== undefined && (!reply.unconfirmed || state.latest === undefined)) state.latest = reply.entry;
  if (inConflict() && !hasUnsavedEdit()) load(state.latest);
  else if (inConflict() && draft() === state.latest?.value) state.base = state.latest;
  render();
}

function render() {
  const { key, base, latest, problem } = state;
  const about = base ? `version ${base.version}, ${size(base.value.length)}` : latest === null && "does not exist; Save creates it";
  update($("#about"), [key ? [about, base?.flags && `flags ${base.flags}`, problem].filter(Boolean).join("; ") : ""]);
  $("#delete").disabled = !base;
  const current = inConflict() ? latest : base;
  $("#lock").hidden = !current?.session;
  update($("#lock"), [lockWarning(current)]);
  $("#lifetime").hidden = !current?.lease && !current?.expires;
  update($("#lifetime span"), [current?.lease ? `Keep lease ${current.lease}` : `Keep expiry at ${new Date(current?.expires).toLocaleString()}`]);
  $("#conflict").hidden = !inConflict();
  if (inConflict()) {
    const withLifetime = base?.lease || base?.expires ? " Overwriting creates it without a lease or expiry." : "";
    update($("#conflict p"), [latest ? `The key changed during your edit. Version ${latest.version} is:` : "The key was deleted during your edit." + withLifetime]);
    update($("#conflict pre"), latest ? [shortened(latest.value)] : []);
  }
}

function report(kind, text, retry) {
  note($("#outcome"), kind, text);
  $("#retry").hidden = !retry;
  $("#retry").onclick = retry;
}

/** Runs an action on the bytes in the editor, if they are valid. */
function withDraft(action) {
  const bytes = draft();
  if (bytes === null) report("failed", "Invalid hex: each byte needs two digits.");
  else action(bytes);
}

/** A plain put would detach the key from its lease, or clear its expiry. */
function save(base) {
  withDraft((value) => {
    const { flags, session } = base ?? {};
    if (session && !confirm(`${lockWarning(base)}Save anyway? The key stays locked.`)) return;
    const { lease, expires } = ($("#keep").checked && base) || {};
    write(compareAndSet(state.key, base, { op: "put", valueBase64: btoa(value), lease, expires }), { value, lease, expires, flags, session });
  });
}

/** `entry` is what the key holds if the write succeeds. */
async function write(send, entry) {
  const written = state;
  if (written.writing) return;
  written.writing = true;
  written.writes++;
  report("", "Writing…");
  const { outcome, version, message } = await send();
  written.writing = false;
  if (written !== state) return;
  if (outcome === "ok") {
    report("ok", entry ? `Saved as version ${version}.` : "Deleted.");
    // After a retry, the editor may already be further.
    if (!(state.base?.version > version)) {
      state.base = state.latest = entry && { ...entry, version };
      if (!entry) setDraft("");
    }
    $("#keep").checked = true;
  } else if (outcome === "unknown") {
    report("unknown", `Indeterminate: ${message}. The write may or may not take effect. Retry never applies it twice.`, () => write(send, entry));
  } else {
    report("failed", `Failed, nothing was written: ${outcome === "conflict" ? "the key has changed since it was read" : message}.`);
  }
  render();
  if (!document.activeElement.checkVisibility() || document.activeElement.matches("body, :disabled")) {
    $(outcome === "unknown" ? "#retry" : "#value").focus();
  }
  pollKey();
}

$("#save").onclick = () => save(state.base);
$("#mine").onclick = () => save(state.latest);
$("#theirs").onclick = () => {
  report("", "");
  load(state.latest);
  $("#value").focus();
};
$("#delete").onclick = () => {
  if (confirm(`${lockWarning(state.base)}Delete ${escaped(state.key)}?`)) write(compareAndSet(state.key, state.base, { op: "delete" }), null);
};
$("#value").onkeydown = (event) => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) save(state.base);
};
$("#format").onchange = ({ target }) => {
  const format = target.value;
  target.value = state.format;
  withDraft((bytes) => {
    if (format === "preview" || fits(format, bytes)) setDraft(bytes, format);
    else report("failed", "That format would change the bytes of this value.");
  });
};
$("#upload").onclick = () => $("#file").click();
$("#file").onchange = async ({ target }) => {
  const [file] = target.files;
  if (file.size > 64 << 20) report("failed", `The file has ${size(file.size)}, which is too large for this page.`);
  else setDraft(fromBuffer(await file.arrayBuffer()));
  target.value = "";
};
$("#download").onclick = () => withDraft((bytes) => {
  const href = URL.createObjectURL(new Blob([toArray(bytes)], { type: "application/octet-stream" }));
  element("a", { href, download: escaped(state.key).split("/").at(-1) || "value" }).click();
  URL.revokeObjectURL(href);
});
