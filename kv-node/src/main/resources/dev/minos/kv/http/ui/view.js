// Renders the editor from its state. Nothing else writes to that part of the page.
import { escaped, size } from "./bytes.js";
import { difference } from "./difference.js";
import { $, element, note, update } from "./dom.js";
import { addressOf } from "./tree.js";

const MOST_ROWS = 24;

export const lockWarning = (entry) => (entry?.session ? `Locked by session ${entry.session}. Its holder may rely on this key. ` : "");

export function render({ open, left }) {
  renderFields(open);
  renderEntry(open);
  renderConflict(open);
  note($("#outcome"), ...outcome(open));
  $("#retry").hidden = $("#drop").hidden = open.write?.outcome !== "unknown";
  update($("#retry"), ["Retry the " + kindOf(open.write)]);
  $("#force").hidden = !(open.write?.outcome === "conflict" && !open.write.entry && open.latest && !open.isRenamed);
  update($("#others"), [...left.values()].map(leftRow));
}

const kindOf = (write) => (write?.entry ? "write" : "delete");

function leftRow(edit) {
  const [kind, text] = outcome(edit);
  const link = element("a", { href: addressOf(edit.key), dir: "ltr" }, escaped(edit.key));
  const hint = edit.isAtRisk && edit.write.outcome !== "writing" ? " Open the key to finish your edit." : "";
  return element("li", { className: "note " + kind }, link, ": ", text, hint);
}

/** Setting a value moves the caret. */
function fill(field, value) {
  if (field.value !== value) field.value = value;
}

/** A long line counts as several, because it wraps. */
function rowsFor(text) {
  const lines = text.split("\n", MOST_ROWS).reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / 70)), 0);
  return Math.min(MOST_ROWS, Math.max(4, lines));
}

function renderFields(edit) {
  fill($("#key"), edit.name);
  fill($("#value"), edit.box.text);
  $("#value").rows = rowsFor(edit.box.text);
  fill($("#format"), edit.box.format);
  $("#value").readOnly = edit.box.format === "preview";
  $("#keep").checked = edit.keepsLifetime;
  $("#fields").disabled = !edit.key;
  $("#unsaved").hidden = !edit.isChanged;
  $("#save").disabled = !edit.canSave;
  $("#delete").disabled = !edit.base || edit.isRenamed || edit.isPending;
  $("#upload").disabled = edit.isPending;
  update($("#save"), [edit.key && edit.isRenamed ? "Save a copy" : "Save"]);
}

function about({ base, latest, problem, isRenamed }) {
  if (isRenamed) return "Enter in the name opens that key.";
  const version = base && `version ${base.version}` + ("value" in base ? `, ${size(base.value.length)}` : ", as downloaded");
  return [version || (latest === null && "does not exist; Save creates it"), base?.flags && `flags ${base.flags}`, problem].filter(Boolean).join("; ");
}

function renderEntry(edit) {
  update($("#about"), [edit.key ? about(edit) : ""]);
  const entry = edit.isRenamed ? null : edit.latest;
  $("#lock").hidden = !entry?.session;
  update($("#lock"), [lockWarning(entry)]);
  $("#lifetime").hidden = !entry?.lease && !entry?.expires;
  update($("#lifetime span"), [entry?.lease ? `Keep lease ${entry.lease}` : `Keep expiry at ${new Date(entry?.expires).toLocaleString()}`]);
}

function conflict({ base, latest, box, file, isChanged }) {
  if (base && latest && !isChanged && box.bytes !== file) return `The key has changed, from version ${base.version} to ${latest.version}.`;
  if (!latest) return "The key was deleted during your edit." + (base.lease || base.expires ? " Overwriting creates it without a lease or expiry." : "");
  if (!base && box.bytes === file) return `The file's name does not show that it was edited from the stored version ${latest.version}. Overwriting may undo another person's change.`;
  return base ? `The key changed during your edit, from version ${base.version} to ${latest.version}.` : `The key already exists, as version ${latest.version}.`;
}

function renderConflict(edit) {
  $("#conflict").hidden = !edit.inConflict || edit.isRenamed;
  if ($("#conflict").hidden) return;
  update($("#conflict p"), [conflict(edit)]);
  update($("#theirs"), [edit.isChanged ? "Discard my edit" : "Show the stored state"]);
  update($("#mine"), [edit.isChanged ? "Overwrite with my edit" : "Restore this value"]);
  $("#mine").hidden = !edit.base && !edit.isChanged;
  update($("#conflict pre"), edit.latest ? difference(edit.latest.value, edit.box.bytes ?? "") : []);
}

/** The kind and the text of the message about the last write. */
function outcome({ write, latest, refusal, isSaved, isPending, inConflict }) {
  if (refusal && !isPending) return ["failed", refusal];
  switch (write?.outcome) {
    case "writing": return ["", "Writing…"];
    case "unknown": return ["unknown", `Indeterminate. The ${kindOf(write)} may or may not take effect. Retry never applies it twice.`];
    case "dropped": return ["unknown", `The page has given up the ${kindOf(write)}, which ${inConflict ? "may be the change that is shown above" : "may still take effect"}.`];
    case "conflict": return ["failed", `Failed, nothing was written: the key ${write.creates ? "already exists" : "has changed since it was read"}.`];
    case "failed": return ["failed", `Failed, nothing was written: ${write.message}.`];
    case "ok":
      if (isSaved) return ["ok", write.entry ? `Saved as version ${write.entry.version}.` : "Deleted."];
      return ["", `Your last write ${write.entry ? `created version ${write.entry.version}` : "deleted the key"}. `
        + (latest?.version === write.entry?.version ? "You have made changes since." : "The key has changed since.")];
    default: return ["", ""];
  }
}
