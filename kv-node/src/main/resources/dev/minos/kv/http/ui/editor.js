// The user's actions in the editor. Each changes the state, from which the page is then rendered.
import { escaped, fits, fromBuffer, size, toArray } from "./bytes.js";
import { $, element } from "./dom.js";
import { Edit } from "./edit.js";
import { addressOf } from "./tree.js";
import { lockWarning, render } from "./view.js";

/** The `open` edit, and by their keys those that were `left` before their write had an outcome. */
const state = { open: new Edit(""), left: new Map() };

export const hasUnsavedEdit = () => [state.open, ...state.left.values()].some((edit) => edit.isAtRisk);
const mayDiscard = (edit) => !edit.isChanged || confirm("Discard the unsaved edit?");

/** Returns the key that is open afterwards, since the user may decline to leave the present one. */
export function openKey(key) {
  const { open, left } = state;
  if (key !== open.key && (open.isPending || mayDiscard(open))) {
    open.name = escaped(open.key);
    state.open = left.get(key) ?? Object.assign(new Edit(key), { isNew: open.isNew && !open.key });
    for (const edit of left.values()) if (edit.key === key || edit.isSaved) left.delete(edit.key);
    if (open.isPending) left.set(open.key, open);
    pollKey();
  }
  render(state);
  return state.open.key;
}

export async function pollKey() {
  await state.open.read();
  render(state);
}

/** Makes a handler that gets the open edit, and renders both before and after anything that it waits for. */
const action = (change) => async (event) => {
  state.open.refusal = undefined;
  const done = change(state.open, event);
  render(state);
  await done;
  render(state);
};

const setName = action((edit, name) => (edit.name = name));
export const beginNewKey = action((edit, name) => Object.assign(edit, { name, isNew: true }));

function isValid(edit) {
  if (edit.box.bytes === null) edit.refusal = "Invalid hex: each byte needs two digits.";
  return edit.box.bytes !== null;
}

async function follow(edit, write) {
  await write;
  render(state);
  if (edit === state.open && (!document.activeElement.checkVisibility() || document.activeElement.matches("body, :disabled"))) {
    $(edit.isPending ? "#retry" : "#value").focus();
  }
  await edit.read();
  render(state);
  if (edit === state.open) $("#outcome").scrollIntoView({ block: "nearest" });
}

const refuseTyping = action((edit) => (edit.refusal = "This is a preview of a large value. Choose another format to edit it."));

function save(edit, base = edit.base) {
  if (!edit.canSave || !isValid(edit)) return;
  if (edit.isRenamed) return saveCopy(edit, edit.copy());
  if (!base?.session || confirm(`${lockWarning(base)}Save anyway? The key stays locked.`)) return follow(edit, edit.put(base));
}

function saveCopy(edit, copy) {
  if (state.left.get(copy.key)?.isAtRisk) return (edit.refusal = "That key has an unsaved edit of its own, which is listed below.");
  state.left.delete(copy.key);
  state.open = copy;
  location.hash = addressOf(copy.key);
  return follow(copy, copy.put(null));
}

function remove(edit, base) {
  const question = `Delete \u2066${escaped(edit.key)}\u2069${base ? "" : ", whatever its value is by now"}?`;
  if (confirm(lockWarning(base ?? edit.latest) + question)) return follow(edit, edit.delete(base));
}

async function loadFile(edit, { target }) {
  const [file] = target.files;
  target.value = "";
  if (file.size > 64 << 20) return (edit.refusal = `The file has ${size(file.size)}, which is too large for this page.`);
  const bytes = fromBuffer(await file.arrayBuffer());
  if (edit.isPending) edit.refusal = "The file was not loaded, because a write had no outcome yet.";
  else if (edit.box.bytes === edit.file || mayDiscard(edit)) edit.load(bytes, file.name);
}

function download(edit) {
  if (!isValid(edit)) return;
  const href = URL.createObjectURL(new Blob([toArray(edit.box.bytes)], { type: "application/octet-stream" }));
  element("a", { href, download: edit.fileName }).click();
  URL.revokeObjectURL(href);
}

$("#key").oninput = ({ target }) => setName(target.value);
$("#value").oninput = $("#value").onchange = action((edit, { target }) => edit.type(target.value));
$("#keep").onclick = action((edit, { target }) => (edit.keepsLifetime = target.checked));
$("#save").onclick = action((edit) => save(edit));
$("#value").onkeydown = (event) => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) $("#save").click();
  else if (event.target.readOnly && event.key.length === 1 && !event.ctrlKey && !event.metaKey) refuseTyping();
};
$("#mine").onclick = action((edit) => save(edit, edit.latest));
$("#theirs").onclick = action((edit) => {
  edit.write = undefined;
  edit.takeLatest();
  $("#value").focus();
});
$("#retry").onclick = action((edit) => follow(edit, edit.attempt(edit.write)));
$("#drop").onclick = action((edit) => follow(edit, edit.drop()));
$("#delete").onclick = action((edit) => remove(edit, edit.base));
$("#force").onclick = action((edit) => remove(edit, undefined));
$("#format").onchange = action((edit, { target: { value: format } }) => {
  if (!isValid(edit)) return;
  if (format === "preview" || fits(format, edit.box.bytes)) edit.show(edit.box.bytes, format);
  else edit.refusal = "That format would change the bytes of this value.";
});
$("#upload").onclick = () => $("#file").click();
$("#file").onchange = action(loadFile);
$("#download").onclick = action(download);
