// Keys and values are byte strings here: one character from 0 to 255 for each byte. They sort as the store sorts them.

const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const hex = (byte) => byte.charCodeAt(0).toString(16).padStart(2, "0");
const fromHex = (digits) => String.fromCharCode(parseInt(digits, 16));

export const toArray = (bytes) => Uint8Array.from(bytes, (byte) => byte.charCodeAt(0));

export function fromBuffer(buffer) {
  const array = new Uint8Array(buffer);
  let bytes = "";
  for (let i = 0; i < array.length; i += 8192) bytes += String.fromCharCode(...array.subarray(i, i + 8192));
  return bytes;
}

const utf8 = (text) => fromBuffer(new TextEncoder().encode(text));

/** Null if the bytes are not UTF-8. */
function toText(bytes) {
  try {
    return decoder.decode(toArray(bytes));
  } catch {
    return null;
  }
}

/** A key or value in the API's JSON, which has it either as text or in Base64. */
export const field = (json, name) => (name in json ? utf8(json[name]) : atob(json[name + "Base64"]));

export const toUrl = (bytes) => bytes.replace(/[^\w.~-]/g, (byte) => "%" + hex(byte));
export const fromUrl = (text) => utf8(text).replace(/%([0-9a-f]{2})/gi, (all, digits) => fromHex(digits));

/** One line of text that `unescaped` turns back: invalid UTF-8 and invisible characters become \xNN. */
export function escaped(bytes) {
  return bytes.replace(/[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[^ -~]|\\/g, (part) => {
    if (part === "\\") return "\\\\";
    const text = toText(part);
    return text === null || /[\p{C}\p{Z}\p{DI}]/u.test(text) ? [...part].map((byte) => "\\x" + hex(byte)).join("") : text;
  });
}

export const unescaped = (text) =>
  utf8(text).replace(/\\(?:\\|x([0-9a-fA-F]{2}))/g, (all, digits) => (digits ? fromHex(digits) : "\\"));

export function size(count) {
  const power = Math.min(4, Math.floor(Math.log2(count || 1) / 10));
  return `${+(count / 1024 ** power).toFixed(1)} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

/** The start of a value on one line. */
export function preview(bytes) {
  if (bytes === "") return "(empty)";
  const start = bytes.length > 120 ? bytes.slice(0, 120).replace(/[\xc0-\xff][\x80-\xbf]{0,3}$/, "") : bytes;
  if (toText(start) === null || start.includes("\0")) return `(binary, ${size(bytes.length)})`;
  return start.split(/\r?\n/).map(escaped).join("↵") + (start === bytes ? "" : "…");
}

/** How a value stands in a text area, which turns every line end into \n. `parse` returns null for invalid input. */
export const formats = {
  text: { show: toText, parse: utf8 },
  crlf: { show: (bytes) => toText(bytes.replaceAll("\r\n", "\n")), parse: (text) => utf8(text).replaceAll("\n", "\r\n") },
  escaped: { show: (bytes) => bytes.split("\n").map(escaped).join("\n"), parse: unescaped },
  hex: {
    show: (bytes) => Array.from(bytes, (byte, i) => hex(byte) + (i % 16 === 15 ? "\n" : " ")).join("").trimEnd(),
    parse(text) {
      const digits = text.replace(/\s/g, "");
      return digits.length % 2 || /[^0-9a-f]/i.test(digits) ? null : digits.replace(/../g, fromHex);
    },
  },
};

/** Whether editing in this format leaves the other bytes as they are. */
export function fits(format, bytes) {
  const text = formats[format].show(bytes);
  return text !== null && !/[^\P{Cc}\n\t]/u.test(text) && formats[format].parse(text) === bytes;
}

export const bestFormat = (bytes) =>
  ["text", "crlf"].find((format) => fits(format, bytes)) ?? (toText(bytes) === null || bytes.includes("\0") ? "hex" : "escaped");

/** Seven characters that tell different bytes apart: FNV-1a, since a page without TLS has no `crypto.subtle`. */
export function digest(bytes) {
  let hash = 0x811c9dc5;
  for (let i = 0; i < bytes.length; i++) hash = Math.imul(hash ^ bytes.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(36).padStart(7, "0");
}
