// The only way in which data enters the page: as text nodes and properties, never as markup.

export const $ = (selector) => document.querySelector(selector);
export const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

export function element(tag, properties, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children);
  return node;
}

/** Replaces only the nodes that differ, so that live updates disturb neither focus, selection nor a click. */
export function update(parent, children) {
  const focused = parent.contains(document.activeElement) && document.activeElement.href;
  merge(parent, [...element("div", {}, ...children).childNodes]);
  if (focused && document.activeElement.href !== focused) {
    [...parent.querySelectorAll("a")].find((link) => link.href === focused)?.focus({ preventScroll: true });
  }
}

function merge(parent, children) {
  children.forEach((child, i) => {
    const old = parent.childNodes[i];
    if (!old) parent.append(child);
    else if (old.cloneNode().isEqualNode(child.cloneNode())) merge(old, [...child.childNodes]);
    else old.replaceWith(child);
  });
  while (parent.childNodes.length > children.length) parent.lastChild.remove();
}

/** Shows a message. Its kind is ok, failed, unknown, or empty for a plain one. */
export function note(node, kind, text) {
  node.className = kind ? "note " + kind : "quiet";
  update(node, text ? [text] : []);
}
