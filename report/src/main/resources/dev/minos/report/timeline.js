"use strict";
/* global minos */
// The timeline of one key: its controls, the details of the selected operation, and the links that lead to it.
(() => {
  const { element, kindCss, millis } = minos;
  const { OUTCOMES, seconds, isStale, caption, unpack, Drawing } = minos.timeline;
  const MAX_LISTED_KEYS = 500;
  const MAX_CITED = 12;

  const count = n => n.toLocaleString("en");
  // Labels mark some spaces and isolate right-to-left words, and a reader types neither; see StoredText.java.
  const typed = text => text.replace(/[\u2067\u2069]/g, "").replaceAll("␣", " ");
  const has = (text, query) => typed(text).includes(typed(query));
  // Labels abridge long values, so the page has their hashes, which are those of Java's strings.
  const hash = text => text.split("").reduce((sum, unit) => (31 * sum + unit.charCodeAt(0)) | 0, 0);
  const staleness = op => (!isStale(op) ? "" : op.age ? "stale by " + millis(op.age / 1000) : "stale");
  const button = (onclick, ...children) => Object.assign(element("button", { type: "button" }, ...children), { onclick });

  class Timeline {
    hiddenKinds = new Set();
    roles = {};

    constructor(section, data) {
      Object.assign(this, { section, data, view: new Drawing(data, op => this.select(op)) });
      this.note = element("p", { class: "order-note" });
      this.citedList = element("p", { class: "cited-list" });
      this.detail = element("div", { class: "detail", "aria-live": "polite" });
      const help = "A bar runs from invocation to completion. Solid: ok. ≠: mismatch or rejection. ✕: failed. ? and dashed: indeterminate, and may take effect at any later time. " +
        "@n1: the node that responded, which after a redirect is not the client's own. After an indeterminate operation, a client of a run continues in its lane as a new process. " +
        (data.marksStale ? "▽: a stale read. ▼ and bold: part of a reported anomaly. " : "▼ and bold: part of a reported anomaly; other reads may be stale too. ") +
        "The overview shows failed and indeterminate operations in red. Drag the lanes or click the overview to move. Click an operation, or use the arrow keys, to highlight its value.";
      section.classList.toggle("tolerated-anomalies", data.tolerated);
      section.append(this.controls(), this.legend(), this.citedList, this.view.overview, this.view.lanes, this.detail, this.note, element("p", { class: "hint" }, help));
      window.addEventListener("resize", () => this.view.resize(this.width()));
      this.open(data.keys[0]);
    }

    controls() {
      const { keys, modes } = this.data;
      this.keyList = element("select", { name: "key" });
      this.keyList.onchange = () => this.open(keys[this.keyList.value]);
      this.keyFilter = element("input", { type: "search", name: "keys" });
      this.keyFilter.oninput = () => this.listKeys();
      this.modeList = element("select", { name: "order" }, ...modes.map(mode => element("option", {}, mode.name || "all operations")), element("option", {}, "(hide)"));
      this.modeList.selectedIndex = Math.max(0, modes.findIndex(mode => Object.keys(mode.orders).length));
      this.modeList.onchange = () => this.arrange();
      const find = element("input", { type: "search", name: "find", placeholder: "text or #index" });
      find.onkeydown = event => event.key === "Enter" && this.find(find.value);
      const label = (name, control) => element("label", {}, name + " ", control);
      const filter = keys.length > MAX_LISTED_KEYS ? label(`Filter ${count(keys.length)} keys`, this.keyFilter) : "";
      return element("div", { class: "filter" }, filter, label("Key", this.keyList), label("Order of", this.modeList), label("Find", find));
    }

    legend() {
      this.toggles = this.data.kinds.map((name, kind) =>
        button(() => {
          if (!this.hiddenKinds.delete(kind)) this.hiddenKinds.add(kind);
          this.arrange();
        }, element("span", { style: "color:" + kindCss(kind) }, "■ "), name));
      return element("p", { class: "legend" }, ...this.toggles);
    }

    listKeys() {
      const { keys } = this.data;
      const name = key => key.name ?? "no single key";
      const matching = keys.filter(key => has(name(key), this.keyFilter.value)).slice(0, MAX_LISTED_KEYS);
      const { compare } = new Intl.Collator("en", { numeric: true });
      const listed = [...new Set([this.key, ...matching])].sort((a, b) => compare(a.name ?? "", b.name ?? ""));
      const stale = key => (key.ops.some(isStale) ? `, ${count(key.ops.filter(isStale).length)} stale` : "");
      this.keyList.replaceChildren(...listed.map(key => element("option", { value: keys.indexOf(key) }, `${name(key)} (${count(key.ops.length)}${stale(key)})`)));
      this.keyList.value = keys.indexOf(this.key);
    }

    open(key) {
      this.key = key;
      this.view.clear();
      this.detail.replaceChildren();
      this.listKeys();
      this.arrange();
    }

    width() {
      return Math.max(260, this.section.clientWidth || document.querySelector("main").clientWidth);
    }

    arrange() {
      const { key, data } = this;
      const mode = data.modes[this.modeList.selectedIndex];
      this.view.show(key.ops.filter(op => !this.hiddenKinds.has(op.kind)), mode?.orders[key.id] ?? [], this.width());
      this.note.textContent = this.orderNote(mode);
      this.toggles.forEach((toggle, kind) => toggle.setAttribute("aria-pressed", !this.hiddenKinds.has(kind)));
      const cited = key.ops.filter(op => op.index in this.roles).slice(-MAX_CITED);
      this.citedList.replaceChildren(cited.length ? "In the anomaly: " : "", ...cited.map(op => this.link(op, this.roles[op.index])));
    }

    orderNote(mode) {
      const { id, before, size, total } = this.key;
      if (size < total) return `No order is shown, because the page leaves out ${count(before)} earlier and ${count(total - before - size)} later operations${id == null ? " of any key" : ""}.`;
      if (mode?.orders[id]) {
        return "The joined dots are a linearization that the checker found" + (mode.name && ` for the mode ${mode.name}, without the reads of other modes`) +
          ". The store may have used another order. Operations without a dot are not part of it.";
      }
      if (mode?.violated) return `No order is shown, because ${mode.name ? "the mode " + mode.name : "the history"} has a violation.`;
      return mode || !this.data.modes.length ? "No order is available from the checker for this key." : "";
    }

    link(op, role) {
      return button(() => {
        this.select(op);
        this.view.lanes.focus({ preventScroll: true });
      }, `#${op.index} `, element("bdi", {}, caption(op)), role ? ": " + role : "");
    }

    select(op) {
      if (this.hiddenKinds.delete(op.kind)) this.arrange();
      this.view.highlight(op);
      const faults = this.data.faults.filter(({ from, to }) => from <= op.end.time && op.time < to).map(({ name }) => "during " + name);
      const times = [op.time >= 0 && "invoked at " + seconds(op.time), op.took >= 0 && "ended after " + millis(op.took / 1000)];
      const facts = [OUTCOMES[op.outcome], staleness(op), op.error, "process " + op.process, ...times, ...faults].filter(Boolean);
      const book = minos.bookOf(this.section.dataset.of);
      const more = book?.byIndex.has(op.index) ? button(() => minos.showOperation(book, op.index, this.detail, this.view.lanes), "Inspect") : "";
      this.detail.replaceChildren(element("p", {}, element("b", {}, `#${op.index} `, element("bdi", {}, caption(op))), ": " + facts.join(", ") + " ", more), ...this.context(op));
    }

    /** For a read, the writes that a reader would look for. These are facts of the history, not a verdict. */
    context(read) {
      const isRegister = this.key.ops.every(op => op.outcome !== "ok" || op.writes || op.value >= 0);
      if (!isRegister || read.writes || read.value < 0 || !this.data.realTime) return [];
      const writes = this.key.ops.filter(op => op.writes && op.invoked < read.ended);
      const isEarlier = op => op.outcome === "ok" && op.ended < read.invoked;
      const age = op => (isEarlier(op) && op.took >= 0 && op.time + op.took <= read.time ? ` acknowledged ${millis((read.time - op.time - op.took) / 1000)} before the read began` : "");
      const line = (name, words, op) => (op ? element("p", { class: name }, words, this.link(op), age(op)) : "");
      const sources = writes.filter(op => op.value === read.value);
      const source = sources.length > 1 ? `Last of ${count(sources.length)} writes of this value (the read may have seen another): ` : "Last write of this value: ";
      return [
        line("source", source, sources.at(-1)),
        line("latest", "Last acknowledged write: ", writes.filter(isEarlier).sort((a, b) => a.ended - b.ended).at(-1)),
      ];
    }

    /** Selects an operation of any key by its index, or the next one of this key that has the text. */
    find(query) {
      if (/^#\d+$/.test(query)) return this.reveal(+query.slice(1));
      const whole = [query, query.replace(/^"(.*)"$/, "$1")].map(hash);
      const matches = this.key.ops.filter(op => op.hashes.some(one => whole.includes(one)) || has(`${caption(op)} ${OUTCOMES[op.outcome]} ${staleness(op)} ${op.error}`, query));
      if (matches.length) this.select(matches.find(op => op.invoked > this.view.selected?.invoked) ?? matches[0]);
      else this.detail.replaceChildren(element("p", {}, "No operation in this key's timeline has that text. Give a long value whole, or a part that is shown."));
    }

    reveal(index) {
      const isIt = op => op.index === index;
      const key = this.data.keys.find(one => one.ops.some(isIt));
      if (!key) return this.detail.replaceChildren(element("p", {}, `The timeline does not include an operation #${index}. An operation has the index of its invocation.`));
      this.open(key);
      this.select(key.ops.find(isIt));
    }

    showAnomaly(indexes, culprit) {
      const containing = this.data.anomalies.filter(roles => indexes.every(index => index in roles));
      this.roles = containing.sort((a, b) => Object.keys(a).length - Object.keys(b).length)[0] ?? {};
      // The order of another mode would look like an explanation of the anomaly.
      this.modeList.selectedIndex = this.data.modes.length;
      this.reveal(culprit);
      this.view.lanes.focus({ preventScroll: true });
    }
  }

  // A timeline is unpacked when it comes near the screen, or when a link leads to it.
  for (const section of document.querySelectorAll("section.timeline")) {
    let loading = null;
    const load = () => (loading ??= unpack(section.querySelector("[data-packed]").dataset.packed).then(data => new Timeline(section, data)));
    new window.IntersectionObserver(entries => entries.some(entry => entry.isIntersecting) && load(), { rootMargin: "300px" }).observe(section);
    for (const figure of document.querySelectorAll(".why-figure")) {
      const run = figure.closest("[data-run]")?.dataset.run ?? figure.closest("article.run")?.id;
      const indexes = [...figure.querySelectorAll("svg [data-op]")].map(op => +op.dataset.op);
      if (run !== section.dataset.of || !indexes.length) continue;
      const link = element("a", { class: "to-timeline", href: "#" + section.id }, "Show in the timeline");
      link.onclick = async () => {
        const timeline = await load();
        // Following the link moves the focus, so that has to happen first.
        window.setTimeout(() => timeline.showAnomaly(indexes, +(figure.querySelector(".op.culprit")?.dataset.op ?? indexes.at(-1))));
      };
      figure.querySelector("figcaption").append(link);
    }
  }
})();
