"use strict";
/* global minos */
// Draws and moves a timeline: an overview to scale, and the visible part of the lanes.
(() => {
  const { drawing, kindCss } = minos;
  const { OUTCOMES, STEP, CHARACTER, seconds, isStale, caption, grouped, assignLanes, layOut } = minos.timeline;
  const [GUTTER, TOP, LANE, TIMES] = [110, 30, 28, 18];

  const clamp = (value, low, high) => Math.max(low, Math.min(high, value));
  const box = (name, x, y, width, height, ...children) => drawing("rect", { class: name, x, y, width, height }, ...children);
  const text = (name, x, y, words) => drawing("text", { class: name, x, y }, words);
  const title = words => drawing("title", {}, words);

  minos.timeline.Drawing = class {
    ops = [];
    selected = null;
    left = 0;

    /** Calls select with the operation that the reader chooses. */
    constructor(data, select) {
      Object.assign(this, { data, select, cited: new Set(data.anomalies.flatMap(Object.keys).map(Number)) });
      this.overview = drawing("svg", { class: "overview", role: "img", "aria-label": "Overview of the key" });
      this.lanes = drawing("svg", { class: "lanes", tabindex: 0, role: "group", "aria-label": "Operations. Arrow keys select one." });
      this.listen();
    }

    listen() {
      this.overview.onpointerdown = this.overview.onpointermove = event => {
        if (event.buttons !== 1) return;
        const x = event.clientX - this.overview.getBoundingClientRect().left;
        this.draw((this.events.find(one => this.scaled(one) >= x)?.x ?? this.length) - this.width / 2);
      };
      let grip = null;
      this.lanes.onpointerdown = event => (grip = { x: event.clientX, left: this.left });
      this.lanes.onpointermove = event => {
        if (!grip || event.buttons !== 1 || Math.abs(grip.x - event.clientX) < 4) return;
        this.lanes.setPointerCapture(event.pointerId);
        this.draw(grip.left + grip.x - event.clientX);
      };
      this.lanes.onwheel = event => {
        if (!event.shiftKey && Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return;
        event.preventDefault();
        this.draw(this.left + (event.deltaX || event.deltaY));
      };
      this.lanes.onkeydown = event => {
        const at = this.ops.indexOf(this.current());
        const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: this.ops.length - 1 }[event.key];
        if (!this.ops[to]) return;
        event.preventDefault();
        this.select(this.ops[to]);
      };
    }

    /** The selected operation if it is in view, or else the first that begins there. */
    current() {
      const inView = this.ops.filter(op => op.end.x >= this.left && op.start.x < this.left + this.width);
      return inView.includes(this.selected) ? this.selected : inView.find(op => op.start.x >= this.left);
    }

    clear() {
      Object.assign(this, { ops: [], selected: null, left: 0 });
    }

    /** Lays these operations out, and keeps the reader's place. */
    show(ops, order, width) {
      const anchor = this.current();
      const offset = anchor?.start.x - this.left;
      this.owners = assignLanes(ops, this.data.clients);
      Object.assign(this, { ops, width: width - GUTTER }, layOut(ops, order));
      this.drawOverview();
      this.draw(anchor ? (this.ops.find(op => op.invoked >= anchor.invoked)?.start.x ?? this.length) - offset : 0);
    }

    /** The layout does not depend on the width. */
    resize(width) {
      if (width === this.width + GUTTER) return;
      this.width = width - GUTTER;
      this.drawOverview();
      this.draw(this.left);
    }

    highlight(op) {
      this.selected = op;
      const inView = op.end.x >= this.left && op.captionEnd <= this.left + this.width;
      this.draw(inView ? this.left : Math.min(op.start.x - STEP, (op.start.x + op.captionEnd - this.width) / 2));
    }

    /** Where an event is in the overview: by its time, or by its position if the history has no times. */
    scaled(event) {
      const first = this.events[0];
      const last = this.events.at(-1);
      const axis = first.time < 0 ? "at" : "time";
      return ((this.width + GUTTER - 4) * (event[axis] - first[axis])) / (last[axis] - first[axis] || 1);
    }

    drawOverview() {
      this.window = box("window", 0, 1, 0, 42);
      this.overview.setAttribute("viewBox", `0 0 ${this.width + GUTTER} 44`);
      this.overview.replaceChildren();
      if (!this.ops.length) return;
      for (const { from, to, name } of this.data.faults) {
        const [left, right] = [from, to].map(time => clamp(this.scaled({ time }), -2, this.width + GUTTER));
        this.overview.append(box("fault", left, 0, Math.max(2, right - left), 44, title(name)));
      }
      const bins = grouped(this.ops, op => [4 * Math.floor(this.scaled(op.start) / 4)]);
      const unit = 30 / Math.max(...[...bins.values()].map(ops => ops.length));
      for (const [x, ops] of bins) {
        const bad = ops.filter(op => op.outcome === "fail" || op.outcome === "info").length;
        const bar = (name, n) => box(name, x, 44 - Math.ceil(n * unit), 3, n * unit + 1, title(`${ops.length} invoked, ${bad} failed or indeterminate`));
        this.overview.append(bar("density", ops.length), bar("trouble", bad));
        if (ops.some(op => this.cited.has(op.index))) this.overview.append(text("mark", x - 3, 11, "▼"));
        else if (ops.some(isStale)) this.overview.append(text("mark", x - 3, 11, "▽"));
      }
      this.overview.append(this.window);
    }

    draw(wanted) {
      const left = (this.left = clamp(wanted, 0, this.length - this.width));
      const right = left + this.width;
      const height = TOP + this.owners.length * LANE + TIMES;
      const x = at => at - left + GUTTER;
      const y = op => TOP + op.lane * LANE + 20;
      const reach = op => (op.outcome === "info" && op === this.selected ? this.length : Math.max(op.end.x, op.point?.x ?? 0));
      const visible = this.ops.filter(op => op.start.x < right && reach(op) >= left);
      const events = this.events.filter(event => event.x >= left && event.x <= right);
      const points = this.points.filter((point, i, all) => (all[i + 1] ?? point).x >= left && (all[i - 1] ?? point).x <= right);
      this.lanes.setAttribute("viewBox", `0 0 ${this.width + GUTTER} ${height}`);
      this.lanes.replaceChildren(
        ...this.background(events, x, height),
        drawing("polyline", { class: "order", points: points.map(point => [x(point.x), y(point.op)]).join(" ") }),
        ...visible.map(op => this.entry(op, x, y(op), reach(op))),
        ...points.map(point => this.dot(point, x(point.x), y(point.op))),
        box("gutter", 0, 0, GUTTER, height),
      );
      for (const [lane, owner] of this.owners.entries()) {
        const [first = owner, second] = new Set(visible.filter(op => op.lane === lane).map(op => op.process));
        const floor = TOP + (lane + 1) * LANE;
        const name = "process " + first + (second == null ? "" : ", …");
        this.lanes.append(drawing("line", { class: "lane", x2: "100%", y1: floor, y2: floor }), text("tick", 2, floor - 9, name));
      }
      if (!events.length) return;
      this.window.setAttribute("x", this.scaled(events[0]));
      this.window.setAttribute("width", this.scaled(events.at(-1)) - this.scaled(events[0]) + 3);
    }

    /** The faults, and the times of some of the visible events. */
    background(events, x, height) {
      const parts = [];
      const edge = time => (time < this.events[0]?.time ? 0 : (this.events.find(event => event.time >= time)?.x ?? this.length) - STEP / 2);
      const faults = this.data.faults.filter(({ from, to }) => from <= events.at(-1)?.time && to >= events[0].time);
      const taken = [0, 0];
      for (const { from, to, name } of faults) {
        const start = Math.max(GUTTER, x(edge(from)));
        const row = taken[0] <= Math.max(start, taken[1]) ? 0 : 1;
        const at = Math.max(start + 3, taken[row]);
        taken[row] = at + CHARACTER * name.length + STEP;
        parts.push(box("fault", start, 2, clamp(x(edge(to)) - start, 2, this.width), height - TIMES - 2, title(name)), text("fault-name", at, 14 + 12 * row, name));
      }
      let free = 0;
      for (const event of events) {
        if (event.time < 0 || event.step || event.x < free || event.x > this.left + this.width - 60) continue;
        parts.push(text("tick", x(event.x) - 1, height - 5, "|" + seconds(event.time)));
        free = event.x + 110;
      }
      return parts;
    }

    entry(op, x, y, reach) {
      const isSame = op.value >= 0 && op.value === this.selected?.value;
      const classes = ["entry", OUTCOMES[op.outcome], op === this.selected && "selected", isSame && "same", this.cited.has(op.index) && "cited", isStale(op) && "stale"];
      const [from, to, until] = [op.start.x, op.end.x, reach].map(at => clamp(x(at), 0, this.width + 2 * GUTTER));
      const words = op.captionEnd - op.start.x - STEP;
      // The caption of a long operation stays in view.
      const at = Math.max(x(op.start.x), Math.min(GUTTER + 2, to - words));
      const entry = drawing(
        "g",
        { class: classes.filter(Boolean).join(" "), style: "color:" + kindCss(op.kind) },
        title(`#${op.index} by process ${op.process}: ${caption(op)}`),
        box("back", at - 2, y - 18.5, words + 6, 14.5),
        box("span", from, y - 3, to - from, 7),
        drawing("line", { class: "pending", x1: to, x2: until, y1: y, y2: y }),
        text("", at, y - 7, caption(op)),
      );
      entry.onclick = () => this.select(op);
      return entry;
    }

    dot({ op, step }, cx, cy) {
      const dot = drawing("circle", { class: "point", cx, cy, r: 3.5 }, title(`step ${step}: #${op.index}`));
      dot.onclick = () => this.select(op);
      return dot;
    }
  };
})();
