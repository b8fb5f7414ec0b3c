// Starts the page: the token, the place in the address's fragment, and one round of polling a second.
import { members } from "./api.js";
import { escaped, fromUrl, unescaped } from "./bytes.js";
import { pollLeases, pollMember, pollSessions } from "./cluster.js";
import { $, sleep } from "./dom.js";
import { beginNewKey, hasUnsavedEdit, openKey, pollKey } from "./editor.js";
import { compareModes, pollModes } from "./modes.js";
import { address, folder, showTree } from "./tree.js";

const place = { prefix: "", key: "" };

function go(prefix, key) {
  const opened = openKey(key);
  if (opened !== place.key) compareModes(opened);
  Object.assign(place, { prefix, key: opened });
  if (unescaped($("#prefix").value) !== prefix) $("#prefix").value = escaped(prefix);
  history.replaceState(null, "", address(prefix, place.key));
  showTree(prefix, place.key);
}

function followAddress() {
  const part = (name) => fromUrl(new RegExp(`[#&]${name}=([^&]*)`).exec(location.hash)?.[1] ?? "");
  const { key } = place;
  go(part("prefix"), part("key"));
  if (place.key !== key && document.activeElement.matches("#rows a")) $("#value").focus();
}

/** Resolves when the serving node has accepted a token, or needs none. */
async function signIn() {
  while ((await pollMember(members[0])) === 401) await askForToken();
  $("#forget").hidden = !sessionStorage.getItem("token");
}

async function askForToken() {
  $("#refused").hidden = !sessionStorage.getItem("token");
  sessionStorage.removeItem("token");
  $("#login").showModal();
  await new Promise((resolve) => ($("#login").onclose = resolve));
  if ($("#token").validity.valid) sessionStorage.setItem("token", $("#token").value.trim());
  $("#token").value = "";
}

await signIn();
window.onhashchange = followAddress;
window.onbeforeunload = (event) => void (hasUnsavedEdit() && event.preventDefault());
$("#prefix").oninput = ({ target }) => go(unescaped(target.value), place.key);
// While a key is open, another name is that of a copy, unless Enter opens it.
$("#key").onchange = ({ target }) => place.key || go(place.prefix, unescaped(target.value));
$("#key").onkeydown = (event) => {
  if (event.isComposing) return;
  if (event.key !== "Enter" && (event.key !== "Tab" || event.shiftKey || place.key)) return;
  go(place.prefix, unescaped(event.target.value));
  if (!place.key) return;
  event.preventDefault();
  $("#value").focus();
};
$("#new").onclick = () => {
  go(place.prefix, "");
  if (!place.key) beginNewKey(escaped(folder()));
  $("#key").focus();
};
$("#forget").onclick = () => {
  sessionStorage.removeItem("token");
  location.reload();
};
document.onkeydown = (event) => {
  if (event.key !== "/" || event.target.matches("input, textarea")) return;
  event.preventDefault();
  $("#prefix").focus();
};
followAddress();

for (;;) {
  if (!document.hidden && !$("#login").open) {
    signIn();
    members.slice(1).forEach(pollMember);
    pollLeases();
    pollSessions();
    pollKey();
    pollModes();
  }
  await sleep(1000);
}
