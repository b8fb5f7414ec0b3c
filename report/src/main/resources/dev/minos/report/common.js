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

  /** Rounds as duration in Phrases.java does, in whole microseconds so that halves are exact. */
  function millis(value) {
    if (value == null) return "–";
    const micros = Math.round(value * 1000);
    const seconds = Math.round(micros / 1e6);
    if (micros >= 119950000) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
    if (micros >= 999500) return (Math.round(micros / 1e5) / 10).toFixed(1) + " s";
    const step = 10 ** Math.max(0, Math.min(3, String(micros).length - 2));
    return (Math.round(micros / step) * step) / 1000 + " ms";
  }

  function bytes(value) {
    if (value == null) return "–";
    return value >= 1e6 ? figures(value / 1e6) + " MB" : value >= 1e3 ? figures(value / 1e3) + " kB" : figures(value) + " B";
  }

  return { style, element, drawing, kindColour, kindCss, kindLabel, figures, millis, bytes };
})();
