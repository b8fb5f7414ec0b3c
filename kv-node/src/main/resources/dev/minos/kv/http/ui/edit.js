// The state of the edit of one key, and every change to it. It knows nothing of the page.
import { compareAndSet, freshest, readKey } from "./api.js";
import { bestFormat, digest, escaped, formats, size, unescaped } from "./bytes.js";

/** A text area is slow with more; such a value is shown whole only on request. */
const LARGE_BYTES = 64 << 10;
const PREVIEW_BYTES = 2048;

function shortened(bytes) {
  const start = bytes.slice(0, PREVIEW_BYTES);
  const text = formats[bestFormat(bytes)].show(start) ?? escaped(start);
  return text + (start === bytes ? "" : `\n… ${size(bytes.length)} in all`);
}

export class Edit {
  /** The box: its `text` in a `format`, and the `bytes` that it stands for, null if the text is invalid. */
  box = { format: "text", text: "", bytes: "" };
  /** The entry that the box derives from, null for an absent key. A write is a compare-and-set against it. */
  base = null;
  /** The last entry that was read; undefined before the first. */
  latest;
  /** Whether the user wants to create the key, so that a stored value is a conflict and does not fill the box. */
  isNew = false;
  keepsLifetime = true;
  /** The bytes of the last file that was loaded. */
  file;
  /** The last write: its `entry`, null for a delete, whether it `creates` the key, and its `outcome`, which is writing, unknown, dropped, ok, conflict or failed. */
  write;
  /** Why the last read is missing or doubtful. */
  problem;
  /** Why the user's last action was not carried out. */
  refusal;
  #reading = false;

  constructor(key) {
    this.key = key;
    this.name = escaped(key);
  }

  get isRenamed() { return unescaped(this.name) !== this.key; }
  get isChanged() { return this.box.bytes !== (this.base ? this.base.value : ""); }
  get isPending() { return ["writing", "unknown"].includes(this.write?.outcome); }
  get isAtRisk() { return this.isChanged || this.isPending; }
  get inConflict() { return !this.isPending && this.latest !== undefined && this.latest?.version !== this.base?.version; }

  /** Whether the page shows exactly what the last write stored, and no read has found anything newer. */
  get isSaved() {
    return this.write?.outcome === "ok" && this.latest?.version === this.write.entry?.version
      && !this.inConflict && !this.isChanged && !this.isRenamed;
  }

  /** A box that is empty only because the key has not been read is no value. */
  get canSave() { return this.name !== "" && !this.isPending && (this.latest !== undefined || this.isChanged); }

  type(text) {
    if (this.box.format !== "preview") this.box = { ...this.box, text, bytes: formats[this.box.format].parse(text) };
  }

  show(bytes, format = bytes.length > LARGE_BYTES ? "preview" : bestFormat(bytes)) {
    this.box = { format, bytes, text: format === "preview" ? shortened(bytes) : formats[format].show(bytes) };
  }

  takeLatest() {
    this.base = this.latest;
    this.show(this.latest?.value ?? "");
  }

  /** The same box under the name that was typed, as the edit of a key that does not exist yet. */
  copy() {
    return Object.assign(new Edit(unescaped(this.name)), { box: this.box, isNew: true });
  }

  /** A download's name says which version of which key it derives from: `config.vVERSION-KEY-VALUE.txt`, with two digests. */
  get fileName() {
    const { key, base } = this;
    const origin = base ? `.v${base.version}-${digest(key)}-${base.digest ?? digest(base.value)}` : "";
    return (escaped(key).split("/").at(-1) || "value").replace(/(?<=.)(\.\w+)?$/, origin + "$&");
  }

  /** A file derives from the version in its name. Any other file derives from none, so it conflicts with a stored value. */
  load(bytes, fileName) {
    const origin = fileName.match(`\\.v(\\d+)-${digest(this.key)}-(\\w{7})`);
    this.base = origin && { version: Number(origin[1]), digest: origin[2] };
    this.file = bytes;
    this.show(bytes);
    this.#rebase();
  }

  /** Overwriting the latest entry loses nothing if it has the bytes of the box, or those that were downloaded. */
  #rebase() {
    const { base, latest } = this;
    if (!latest) return;
    if (this.box.bytes === latest.value || (base?.digest && base.digest === digest(latest.value))) this.base = latest;
    // The same version with other bytes was downloaded from another cluster.
    else if (base?.digest && base.version === latest.version) this.base = null;
  }

  /**
   * Reads wait for the outcome of a write, since they cannot tell that write from another client's.
   * Only the first read fills the box. After that, its text changes only by an action of the user.
   */
  async read() {
    const { key, write } = this;
    if (!key || this.#reading || this.isPending) return;
    this.#reading = true;
    const reply = await freshest((member, level) => readKey(member, level, key, this.latest));
    this.#reading = false;
    if (write !== this.write) return this.read();
    const fills = this.latest === undefined && !this.isNew && !this.isChanged;
    this.problem = reply.entry === undefined ? reply.message : reply.unconfirmed && "no quorum: may be stale";
    // A stale read must not replace a newer entry.
    if (reply.entry !== undefined && (!reply.unconfirmed || this.latest === undefined)) this.latest = reply.entry;
    this.#rebase();
    if (fills && this.inConflict) this.takeLatest();
  }

  /** A plain put would detach the key from its lease, or clear its expiry. */
  put(base) {
    const value = this.box.bytes;
    const { lease, expires } = (this.keepsLifetime && base) || {};
    const send = compareAndSet(this.key, base, { op: "put", valueBase64: btoa(value), lease, expires });
    return this.attempt({ send, creates: !base, entry: { value, lease, expires, flags: base?.flags, session: base?.session } });
  }

  /** Deletes the version `base`, or any version if that is undefined. */
  delete(base) {
    return this.attempt({ send: compareAndSet(this.key, base, { op: "delete" }), entry: null });
  }

  /** Stops waiting for an indeterminate write. The box keeps its value, so that the user can restore it. */
  drop() {
    this.write = { ...this.write, outcome: "dropped" };
  }

  /** Sends a new write, or an indeterminate one again. `entry` is what the key holds if it succeeds. */
  async attempt({ send, creates, entry }) {
    this.write = { send, entry, outcome: "writing" };
    const { outcome, version, message } = await send();
    this.write = { send, creates, entry: entry && { ...entry, version }, outcome, message };
    if (outcome !== "ok") return;
    if (!entry && !this.isChanged) this.show("");
    this.base = this.latest = this.write.entry;
    this.keepsLifetime = true;
  }
}
