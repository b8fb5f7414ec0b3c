"use strict";
// What the scripts of all pages share. Text only ever enters a page as text.
const minos = (() => {
  const style = name => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

  function element(name, attributes, ...children) {
    const made = document.createElement(name);
    for (const [key, value] of Object.entries(attributes || {})) made.setAttribute(key, value);
    made.append(...children);
    return made;
  }

  function drawing(name, attributes, ...children) {
    const made = document.createElementNS("http://www.w3.org/2000/svg", name);
    for (const [key, value] of Object.entries(attributes || {})) made.setAttribute(key, value);
    made.append(...children);
    return made;
  }

  // The style sheet has colours for the first kinds; further ones get hues a golden angle apart. -1 is the grey of failures.
  const PALETTE = 7;
  const kindVariable = kind => (kind < 0 ? "--kind-failed" : "--kind-" + kind);
  const kindHue = kind => `hsl(${Math.round((kind * 137.5) % 360)} 60% 50%)`;
  const kindColour = kind => (kind < PALETTE ? style(kindVariable(kind)) : kindHue(kind));
  const kindCss = kind => (kind < PALETTE ? `var(${kindVariable(kind)})` : kindHue(kind));
  const kindLabel = name => (name === "write" ? "writes" : name === "read" ? "reads" : name + (name === "stale" ? "-mode reads" : " reads"));

  function figures(value) {
    if (value == null) return "–";
    return value >= 100 ? Math.round(value).toLocaleString("en") : value >= 1 ? value.toFixed(1) : String(+value.toPrecision(2));
  }

  function millis(value) {
    return value == null ? "–" : value >= 1000 ? figures(value / 1000) + " s" : figures(value) + " ms";
  }

  function bytes(value) {
    if (value == null) return "–";
    return value >= 1e6 ? figures(value / 1e6) + " MB" : value >= 1e3 ? figures(value / 1e3) + " kB" : figures(value) + " B";
  }

  return { style, element, drawing, kindColour, kindCss, kindLabel, figures, millis, bytes };
})();
