"use strict";
// Draws the charts of report.html. Everything comes from the JSON in #minos-data; text is only ever set as text.
(() => {
  const all = JSON.parse(document.getElementById("minos-data").textContent);
  const { style, element, kindColour, kindCss, figures, millis, bytes, faultsAt, roleAt } = minos;
  const INDETERMINATE = 2;
  const drawn = [];
  const books = new Map();

  function book(run) {
    if (!books.has(run)) books.set(run, all[run] && minos.book(all[run]));
    return books.get(run);
  }
  minos.bookOf = book;

  // ---- one run: charts that share their time axis ----

  function charts(host, data) {
    const group = { key: "run-" + host.dataset.run, members: [], zoomed: null };
    const times = Array.from({ length: data.slices }, (_, i) => data.start + (i + 0.5) * data.slice);
    const kinds = data.kinds.map((label, k) => ({ k, label }));

    chart(host, group, data, {
      title: "Throughput (ops/s)",
      note: "Offered load: all requests that the clients began. It falls while they wait for responses" + (data.nodes.length ? ", and if the scenario's load is a range, it rises when the machine has CPU to spare." : "."),
      x: times,
      lines: [
        ...kinds.map(({ k, label }) => ({ label, kind: k, values: data.answered[k] })),
        { label: "failed or indeterminate", kind: -1, dashed: true, values: sum(data.unanswered) },
        { label: "offered load (total)", kind: -1, values: data.offered },
      ],
      range: (u, min, max) => [0, Math.max(1, 1.05 * ((!group.zoomed && peakOfWorkload(u, data)) || max))],
      format: figures,
    });
    latencies(host, group, book(host.dataset.run), kinds);
    chart(host, group, data, {
      title: "Availability (%)",
      note: "Share of time in which a node served the mode, averaged over the nodes with clients.",
      x: times,
      lines: kinds.map(({ k, label }) => ({ label, kind: k, values: data.availability[k] })),
      range: [-3, 103],
      format: value => (value == null ? "–" : figures(value) + " %"),
    });
    if (data.stale.length) staleness(host, group, data, kinds);
    if (data.nodes.some(node => node.spans.length)) roles(host, group, data);
    if (data.nodes.some(node => node.commits.length)) commits(host, group, data);
    if (data.links.lanes.length) links(host, group, data);
    host.append(element("p", { class: "hint carried" }, carried(data)));
  }

  /** The highest value before the final reads, which are not paced and would flatten the run. */
  function peakOfWorkload(u, data) {
    const [end] = data.phases.find(phase => phase[2] === "final reads") || [Infinity];
    const shown = u.data.filter((_, s) => s > 0 && u.series[s].show);
    return Math.max(0, ...shown.flatMap(values => values.filter((_, i) => u.data[0][i] + data.slice / 2 <= end)));
  }

  /** What of the run is on the page, and what is not. */
  function carried(data) {
    const { total, rows } = data.ops;
    const count = n => n.toLocaleString("en");
    if (rows.length === total) return "The curves cover all " + count(total) + " operations, and each can be inspected.";
    return (
      "The curves cover all " + count(total) + " operations. The page includes " + count(rows.length) +
      " for inspection: those around violations, failed and indeterminate ones, the slowest of each interval, and a random sample. The history file has all of them."
    );
  }

  function sum(rows) {
    return rows[0].map((_, i) => rows.reduce((total, row) => total + row[i], 0));
  }

  // ---- the common part of every chart ----

  function frame(host, title, note) {
    const legend = element("ul", { class: "legend" });
    const canvas = element("div", { class: "canvas" });
    const now = element("p", { class: "now", "aria-live": "off" });
    const box = element("section", { class: "chart", "aria-label": title }, element("h4", {}, title), legend, canvas, now);
    if (note) legend.after(element("p", { class: "note" }, note));
    host.append(box);
    return { box, legend, canvas, now };
  }

  function axes(extra) {
    const common = { stroke: () => style("--quiet"), font: "11px system-ui, sans-serif" };
    const lines = { stroke: () => style("--line"), width: 1 };
    return [
      { ...common, grid: { ...lines, show: false }, ticks: lines, size: 28, values: (_, splits) => splits.map(s => +s.toFixed(3) + " s") },
      { ...common, grid: lines, ticks: { show: false }, size: 74, ...extra },
    ];
  }

  const bands = data => ({
    hooks: {
      drawClear: [
        u => {
          const { left, top, width, height } = u.bbox;
          u.ctx.save();
          u.ctx.beginPath();
          u.ctx.rect(left, top, width, height);
          u.ctx.clip();
          u.ctx.fillStyle = style("--band");
          for (const [from, to] of data.faults) {
            const x = u.valToPos(from, "x", true);
            u.ctx.fillRect(x, top, Math.max(2, u.valToPos(to, "x", true) - x), height);
          }
          for (const [from, to] of data.phases) hatch(u, u.valToPos(from, "x", true), u.valToPos(to, "x", true));
          u.ctx.restore();
        },
      ],
    },
  });

  function hatch(u, from, to) {
    const { left, top, width, height } = u.bbox;
    const [start, end] = [Math.max(left, from), Math.min(left + width, to)];
    if (end <= start) return;
    u.ctx.save();
    u.ctx.beginPath();
    u.ctx.rect(start, top, end - start, height);
    u.ctx.clip();
    u.ctx.strokeStyle = style("--line");
    u.ctx.lineWidth = devicePixelRatio;
    u.ctx.setLineDash([]);
    for (let x = start - height; x < end; x += 7 * devicePixelRatio) {
      u.ctx.moveTo(x, top + height);
      u.ctx.lineTo(x + height, top);
    }
    u.ctx.stroke();
    u.ctx.restore();
  }

  /** Names the phases and faults above the chart. A name that would overlap an earlier one is left out. */
  function bandLabels(u, data) {
    const { left, top, width } = u.bbox;
    const taken = [];
    u.ctx.save();
    u.ctx.font = 11 * devicePixelRatio + "px system-ui, sans-serif";
    u.ctx.textAlign = "left";
    u.ctx.textBaseline = "bottom";
    u.ctx.fillStyle = style("--quiet");
    for (const [from, to, name] of [...data.phases, ...data.faults]) {
      if (to <= u.scales.x.min || from >= u.scales.x.max) continue;
      const length = u.ctx.measureText(name).width;
      const x = Math.max(left, Math.min(u.valToPos(from, "x", true), left + width - length));
      const end = x + length + 6 * devicePixelRatio;
      if (taken.some(([a, b]) => x < b && a < end)) continue;
      taken.push([x, end]);
      u.ctx.fillText(name, x, top - 3 * devicePixelRatio);
    }
    u.ctx.restore();
  }

  /** Joins the parts of each curve with a dotted line across the intervals that have no value. */
  function bridges(u) {
    const { left, top, width, height } = u.bbox;
    u.ctx.save();
    u.ctx.beginPath();
    u.ctx.rect(left, top, width, height);
    u.ctx.clip();
    u.ctx.lineWidth = devicePixelRatio;
    u.ctx.setLineDash([devicePixelRatio, 3 * devicePixelRatio]);
    u.series.forEach((series, s) => {
      if (s === 0 || !series.show || series.spanGaps) return;
      const at = i => [u.valToPos(u.data[0][i], "x", true), u.valToPos(u.data[s][i], "y", true)];
      u.ctx.strokeStyle = series.stroke(u, s);
      u.ctx.beginPath();
      let last = -1;
      u.data[s].forEach((value, i) => {
        if (value == null) return;
        if (last >= 0 && last < i - 1) {
          u.ctx.moveTo(...at(last));
          u.ctx.lineTo(...at(i));
        }
        last = i;
      });
      u.ctx.stroke();
    });
    u.ctx.restore();
  }

  function plot(parts, group, data, options, values) {
    const made = new uPlot(
      {
        width: Math.max(260, parts.canvas.clientWidth),
        height: 180,
        legend: { show: false },
        padding: [20, 12, 0, 0],
        ...options,
        cursor: { sync: { key: group.key }, drag: { x: true, y: false }, points: { show: false }, ...options.cursor },
        scales: { ...options.scales, x: { time: false, range: (_, min, max) => group.zoomed || [data.start, data.end] } },
        plugins: [bands(data), { hooks: { draw: [bridges, u => bandLabels(u, data)] } }, ...(options.plugins || [])],
        hooks: {
          ...options.hooks,
          setSelect: [
            u => {
              if (u.select.width < 4) return;
              zoom(group, [u.posToVal(u.select.left, "x"), u.posToVal(u.select.left + u.select.width, "x")]);
              u.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
            },
          ],
        },
      },
      values,
      parts.canvas,
    );
    made.over.addEventListener("dblclick", () => zoom(group, null));
    keys(made, group, data, parts.box.getAttribute("aria-label"));
    group.members.push(made);
    drawn.push({ plot: made, canvas: parts.canvas });
    return made;
  }

  function zoom(group, range) {
    group.zoomed = range;
    for (const member of group.members) member.setScale("x", range ? { min: range[0], max: range[1] } : { min: null, max: null });
    for (const member of group.members) member.redraw(true, true);
  }

  /** Arrow keys move along a chart, + and − zoom around that place, 0 shows all of it again. */
  function keys(made, group, data, title) {
    made.over.tabIndex = 0;
    made.over.setAttribute("role", "img");
    made.over.setAttribute("aria-label", title + ". Arrow keys move along it, plus and minus zoom, 0 shows all.");
    made.over.addEventListener("keydown", event => {
      const { min, max } = made.scales.x;
      const width = made.over.clientWidth;
      const left = made.cursor.left >= 0 ? made.cursor.left : width / 2;
      const step = event.shiftKey ? width / 10 : Math.max(1, width / 150);
      if (event.key === "ArrowLeft" || event.key === "ArrowRight") {
        const to = left + (event.key === "ArrowLeft" ? -step : step);
        made.setCursor({ left: Math.min(width, Math.max(0, to)), top: made.over.clientHeight / 2 });
      } else if (event.key === "+" || event.key === "-") {
        const length = (max - min) * (event.key === "+" ? 0.5 : 2);
        const from = made.posToVal(left, "x") - (length * left) / width;
        const range = [Math.max(data.start, from), Math.min(data.end, from + length)];
        zoom(group, range[0] <= data.start && range[1] >= data.end ? null : range);
      } else if (event.key === "0") {
        zoom(group, null);
      } else {
        return;
      }
      event.preventDefault();
    });
  }

  function legend(parts, lines, toggle) {
    lines.forEach((line, i) => {
      const mark = element("i", line.dashed ? { class: "dashed" } : {});
      mark.style.color = kindCss(line.kind);
      const button = element("button", { type: "button", "aria-pressed": "true" }, mark, line.label);
      button.addEventListener("click", () => {
        const shown = button.getAttribute("aria-pressed") !== "true";
        button.setAttribute("aria-pressed", String(shown));
        toggle(i, shown);
      });
      parts.legend.append(element("li", {}, button));
    });
  }

  function chart(host, group, data, { title, note, x, lines, range, format }) {
    const parts = frame(host, title, note);
    const made = plot(
      parts,
      group,
      data,
      {
        scales: { y: { range: range || ((_, min, max) => [0, Math.max(1, max * 1.05)]) } },
        axes: axes({ values: (_, splits) => splits.map(s => s.toLocaleString("en")) }),
        series: [{}, ...lines.map(line => ({ label: line.label, stroke: () => kindColour(line.kind), width: 1.5, dash: line.dashed ? [5, 4] : undefined, points: { show: false } }))],
        hooks: {
          setCursor: [
            u => {
              const i = u.cursor.idx;
              parts.now.textContent =
                i == null ? "" : x[i].toFixed(2) + " s: " + lines.map(line => line.label + " " + format(line.values[i])).join(", ") + faultsAt(data, x[i]);
            },
          ],
        },
      },
      [x, ...lines.map(line => line.values)],
    );
    legend(parts, lines, (i, shown) => made.setSeries(i + 1, { show: shown }));
  }

  // ---- latencies: quantiles as lines, single operations as points, on a log scale ----

  function latencies(host, group, its, kinds) {
    const { data } = its;
    const dots = its.drawn;
    const parts = frame(host, "Latency", "Points: operations (✕ failed, □ indeterminate). Solid: p50. Dashed: p99. Dotted: no successful request started in the interval.");
    const times = Array.from({ length: data.slices }, (_, i) => data.start + (i + 0.5) * data.slice);
    const shown = kinds.map(() => true);
    const lines = kinds.map(({ k, label }) => ({ label, kind: k }));
    const points = scatter(dots, shown, point => point[3] !== 0);
    const series = [{}];
    const values = [times];
    for (const { k } of kinds) {
      series.push({ stroke: () => kindColour(k), width: 2, points: { show: false } });
      series.push({ stroke: () => kindColour(k), width: 1.2, dash: [5, 4], points: { show: false } });
      values.push(data.median[k], data.p99[k]);
    }
    const made = plot(
      parts,
      group,
      data,
      {
        height: 270,
        scales: { y: { distr: 3, range: (_, min, max) => logRange(dots) } },
        axes: logAxes(),
        series,
        plugins: [points],
        hooks: {
          setCursor: [
            u => {
              const i = u.cursor.idx;
              parts.now.textContent =
                i == null
                  ? ""
                  : times[i].toFixed(2) + " s: " + kinds.map(({ k, label }) => label + " " + millis(data.median[k][i]) + " / " + millis(data.p99[k][i])).join(", ") + faultsAt(data, times[i]);
            },
          ],
        },
      },
      values,
    );
    legend(parts, lines, (i, on) => {
      shown[i] = on;
      made.setSeries(2 * i + 1, { show: on });
      made.setSeries(2 * i + 2, { show: on });
      made.redraw();
    });
    made.over.addEventListener("click", event => {
      const nearest = near(made, dots, shown, event.offsetX, event.offsetY);
      if (nearest) minos.showOperation(its, nearest[4], parts.box, made.over);
    });
    made.over.addEventListener("keydown", event => {
      if (event.key !== "Enter" || made.cursor.left < 0) return;
      const nearest = nearestInTime(dots, shown, made.posToVal(made.cursor.left, "x"));
      if (nearest) minos.showOperation(its, nearest[4], parts.box, made.over);
    });
    made.over.setAttribute("aria-label", made.over.getAttribute("aria-label") + " Enter shows the nearest operation.");
  }

  /** Points [time, value, kind, …] over a chart; those that are crossed are drawn as ✕, or as □ if indeterminate. */
  function scatter(points, shown, crossed, opacity = 0.45) {
    const dot = (u, x, y, r) => u.ctx.fillRect(x - r, y - r, 2 * r, 2 * r);
    const cross = (u, x, y, r) => {
      u.ctx.beginPath();
      u.ctx.moveTo(x - r, y - r);
      u.ctx.lineTo(x + r, y + r);
      u.ctx.moveTo(x - r, y + r);
      u.ctx.lineTo(x + r, y - r);
      u.ctx.stroke();
    };
    const draw = u => {
      const { left, top, width, height } = u.bbox;
      const dotSize = (points.length < 300 ? 2.2 : 1.3) * devicePixelRatio;
      const colours = shown.map((_, kind) => kindColour(kind));
      u.ctx.save();
      u.ctx.beginPath();
      u.ctx.rect(left, top, width, height);
      u.ctx.clip();
      u.ctx.lineWidth = devicePixelRatio;
      u.ctx.setLineDash([]);
      for (const point of points) {
        if (point[1] == null || !shown[point[2]]) continue;
        const x = u.valToPos(point[0], "x", true);
        const y = u.valToPos(point[1], "y", true);
        u.ctx.fillStyle = u.ctx.strokeStyle = colours[point[2]];
        u.ctx.globalAlpha = crossed(point) ? 0.9 : opacity;
        const r = 3 * devicePixelRatio;
        if (crossed(point) && point[3] === INDETERMINATE) u.ctx.strokeRect(x - r, y - r, 2 * r, 2 * r);
        else if (crossed(point)) cross(u, x, y, r);
        else dot(u, x, y, dotSize);
      }
      u.ctx.restore();
    };
    return { hooks: { draw: [draw] } };
  }

  const tick = ms => (ms >= 1000 ? ms / 1000 + " s" : +ms.toPrecision(6) + " ms");

  function logAxes() {
    return axes({
      values: (_, splits) => splits.map(s => (s == null ? "" : tick(s))),
      filter: decades,
      grid: { stroke: () => style("--line"), width: 1, filter: decades },
    });
  }

  function staleness(host, group, data, kinds) {
    const title = "Age of stale reads" + (host.dataset.scenario ? " in " + host.dataset.scenario : "");
    const parts = frame(host, title, "Points: how long a newer value had existed when the read began. Dashed: a mode's bound. Shaded: a fault was active.");
    const shown = kinds.map(() => true);
    const bounded = data.readModes.filter(mode => mode.boundMillis != null);
    const heights = [...data.stale, ...bounded.map(mode => [0, mode.boundMillis])];
    // A linear scale shows how the modes differ, and a logarithmic one also the short lags.
    const isLinear = host.matches(".ages");
    const strongestLast = [...data.stale].sort((a, b) => b[2] - a[2]);
    const made = plot(
      parts,
      group,
      data,
      {
        height: 220,
        scales: { y: isLinear ? { range: [0, 1.08 * Math.max(...heights.map(point => point[1]))] } : { distr: 3, range: () => logRange(heights) } },
        axes: isLinear ? axes({ values: (_, splits) => splits.map(s => (s ? tick(s) : "0")) }) : logAxes(),
        series: [{}, { show: false }],
        plugins: [scatter(strongestLast, shown, () => false, 0.85), { hooks: { draw: [u => bounded.forEach(mode => shown[mode.kind] && boundLine(u, mode, kinds[mode.kind].label))] } }],
      },
      [[data.start, data.end], [null, null]],
    );
    const lines = data.readModes.map(({ kind, summary, bound }) => ({ kind, label: kinds[kind].label + ": " + summary + (bound && ", " + bound) }));
    legend(parts, lines, (i, on) => {
      shown[lines[i].kind] = on;
      made.redraw();
    });
  }

  function boundLine(u, mode, label) {
    const { left, width } = u.bbox;
    const y = u.valToPos(mode.boundMillis, "y", true);
    u.ctx.save();
    u.ctx.strokeStyle = kindColour(mode.kind);
    u.ctx.lineWidth = 1.5 * devicePixelRatio;
    u.ctx.setLineDash([6 * devicePixelRatio, 4 * devicePixelRatio]);
    u.ctx.beginPath();
    u.ctx.moveTo(left, y);
    u.ctx.lineTo(left + width, y);
    u.ctx.stroke();
    u.ctx.font = 11 * devicePixelRatio + "px system-ui, sans-serif";
    u.ctx.fillStyle = style("--ink");
    u.ctx.textAlign = "left";
    u.ctx.textBaseline = "bottom";
    u.ctx.fillText(label + ": " + mode.bound, left + 4 * devicePixelRatio, y - 2 * devicePixelRatio);
    u.ctx.restore();
  }

  const decades = (_, splits) => splits.map(s => (Number.isInteger(+Math.log10(s).toFixed(6)) ? s : null));

  function logRange(points) {
    let min = Infinity;
    let max = 0;
    for (const point of points) {
      if (point[1] == null) continue;
      min = Math.min(min, point[1]);
      max = Math.max(max, point[1]);
    }
    if (!max) return [0.1, 1000];
    return [10 ** Math.floor(Math.log10(min)), 10 ** Math.ceil(Math.log10(max * 1.01))];
  }

  function near(u, points, shown, x, y) {
    let best = null;
    let least = 15 * 15;
    for (const point of points) {
      if (point[1] == null || !shown[point[2]]) continue;
      const dx = u.valToPos(point[0], "x") - x;
      const dy = u.valToPos(point[1], "y") - y;
      if (dx * dx + dy * dy < least) {
        least = dx * dx + dy * dy;
        best = point;
      }
    }
    return best;
  }

  function nearestInTime(points, shown, time) {
    let best = null;
    for (const point of points) {
      if (shown[point[2]] && (!best || Math.abs(point[0] - time) < Math.abs(best[0] - time))) best = point;
    }
    return best;
  }

  // ---- the nodes: who led, and how far each had committed ----

  const ROLE = { leader: "--accent", follower: "--line", candidate: "--unsure", down: null };

  function roles(host, group, data) {
    const parts = frame(host, "Role and term of each node", "As each node reported it. Blank: not sampled, or changing.");
    const names = data.nodes.map(node => node.name);
    const lane = 22;
    const lanes = {
      hooks: {
        draw: [
          u => {
            const { left, top, width, height } = u.bbox;
            const each = height / names.length;
            u.ctx.save();
            u.ctx.beginPath();
            u.ctx.rect(left, top, width, height);
            u.ctx.clip();
            u.ctx.font = 11 * devicePixelRatio + "px system-ui, sans-serif";
            u.ctx.textBaseline = "middle";
            u.ctx.textAlign = "left";
            data.nodes.forEach((node, i) => {
              for (const [from, to, role, term] of node.spans) if (role !== "changing") span(u, top + i * each, each, from, to, role, term);
            });
            u.ctx.restore();
          },
        ],
      },
    };
    plot(
      parts,
      group,
      data,
      {
        height: lane * names.length + 52,
        scales: { y: { range: [0, names.length] } },
        axes: axes({ splits: () => names.map((_, i) => names.length - i - 0.5), values: () => names, grid: { show: false } }),
        series: [{}, { show: false }],
        plugins: [lanes],
        cursor: { y: false },
        hooks: {
          setCursor: [
            u => {
              const time = u.cursor.left < 0 ? null : u.posToVal(u.cursor.left, "x");
              parts.now.textContent = time == null ? "" : time.toFixed(2) + " s: " + data.nodes.map(node => node.name + " " + roleAt(node, time)).join(", ") + faultsAt(data, time);
            },
          ],
        },
      },
      [[data.start, data.end], [null, null]],
    );
    for (const [name, colour] of [["leader", "--accent"], ["follower, other or unknown role", "--line"], ["candidate", "--unsure"], ["not ready", "--bad"], ["no response", "--quiet"]]) {
      const mark = element("i", name === "no response" ? { class: "dashed" } : {});
      mark.style.color = `var(${colour})`;
      parts.legend.append(element("li", {}, mark, name));
    }
  }

  function span(u, top, each, from, to, role, term) {
    const x = u.valToPos(from, "x", true);
    const w = Math.max(1, u.valToPos(to, "x", true) - x);
    const inset = 3 * devicePixelRatio;
    const colour = role.endsWith("(not ready)") ? "--bad" : Object.hasOwn(ROLE, role) ? ROLE[role] : ROLE.follower;
    if (colour) {
      u.ctx.fillStyle = style(colour);
      u.ctx.fillRect(x, top + inset, w, each - 2 * inset);
    } else {
      u.ctx.strokeStyle = style("--quiet");
      u.ctx.lineWidth = devicePixelRatio;
      u.ctx.setLineDash([3 * devicePixelRatio, 3 * devicePixelRatio]);
      u.ctx.beginPath();
      u.ctx.moveTo(x, top + each / 2);
      u.ctx.lineTo(x + w, top + each / 2);
      u.ctx.stroke();
      u.ctx.setLineDash([]);
    }
    const text = (role === "leader" || colour === "--bad") && term > 0 ? "term " + term : "";
    const shown = Math.max(x, u.bbox.left);
    if (text && u.ctx.measureText(text).width + 8 * devicePixelRatio < x + w - shown) {
      u.ctx.fillStyle = style("--paper");
      u.ctx.fillText(text, shown + 4 * devicePixelRatio, top + each / 2);
    }
  }

  function commits(host, group, data) {
    const parts = frame(host, "Commit index of each node");
    const times = [...new Set(data.nodes.flatMap(node => node.commits.map(([t]) => t)))].sort((a, b) => a - b);
    const at = new Map(times.map((t, i) => [t, i]));
    const values = data.nodes.map(node => {
      const row = new Array(times.length).fill(undefined);
      for (const [t, index] of node.commits) row[at.get(t)] = index;
      return row;
    });
    const lines = data.nodes.map((node, i) => ({ label: node.name, kind: i }));
    const made = plot(
      parts,
      group,
      data,
      {
        scales: { y: { range: (_, min, max) => [0, Math.max(1, max * 1.05)] } },
        axes: axes({ values: (_, splits) => splits.map(s => s.toLocaleString("en")) }),
        series: [{}, ...lines.map(line => ({ stroke: () => kindColour(line.kind), width: 1.3, points: { show: false }, spanGaps: true }))],
      },
      [times, ...values],
    );
    legend(parts, lines, (i, shown) => made.setSeries(i + 1, { show: shown }));
  }

  // ---- the links: a lane each, bars of bytes a second ----

  function links(host, group, data) {
    const { slice, lanes } = data.links;
    const parts = frame(host, "Traffic between nodes (bytes/s)", "Blank: no traffic, or not sampled at the start and end of the run.");
    const most = Math.max(1, ...lanes.flatMap(lane => lane.rates));
    const height = 15;
    const paint = u => {
      const { left, top, width, height: all } = u.bbox;
      const each = all / lanes.length;
      u.ctx.save();
      u.ctx.beginPath();
      u.ctx.rect(left, top, width, all);
      u.ctx.clip();
      lanes.forEach((lane, i) => {
        const floor = top + (i + 1) * each;
        u.ctx.fillStyle = style("--kind-0");
        lane.rates.forEach((rate, k) => {
          if (!rate) return;
          const x = u.valToPos(data.start + k * slice, "x", true);
          const w = u.valToPos(data.start + (k + 1) * slice, "x", true) - x;
          const h = Math.max(1, Math.sqrt(rate / most) * (each - 2 * devicePixelRatio));
          u.ctx.fillRect(x, floor - h, Math.max(1, w), h);
        });
        u.ctx.strokeStyle = style("--line");
        u.ctx.lineWidth = devicePixelRatio;
        u.ctx.beginPath();
        u.ctx.moveTo(left, floor);
        u.ctx.lineTo(left + width, floor);
        u.ctx.stroke();
        u.ctx.strokeStyle = style("--bad");
        u.ctx.lineWidth = 2 * devicePixelRatio;
        for (const [from, to, , hit] of data.faults) {
          if (!hit.includes(lane.name)) continue;
          u.ctx.beginPath();
          u.ctx.moveTo(u.valToPos(from, "x", true), floor - each / 2);
          u.ctx.lineTo(u.valToPos(to, "x", true), floor - each / 2);
          u.ctx.stroke();
        }
      });
      u.ctx.restore();
    };
    plot(
      parts,
      group,
      data,
      {
        height: height * lanes.length + 52,
        scales: { y: { range: [0, lanes.length] } },
        axes: axes({ splits: () => lanes.map((_, i) => lanes.length - i - 0.5), values: () => lanes.map(lane => lane.name), grid: { show: false } }),
        series: [{}, { show: false }],
        plugins: [{ hooks: { draw: [paint] } }],
        cursor: { y: false },
        hooks: {
          setCursor: [
            u => {
              const time = u.cursor.left < 0 ? null : u.posToVal(u.cursor.left, "x");
              const k = time == null ? -1 : Math.floor((time - data.start) / slice);
              const i = Math.min(lanes.length - 1, Math.max(0, Math.floor((u.cursor.top / u.over.clientHeight) * lanes.length)));
              parts.now.textContent = k < 0 ? "" : time.toFixed(2) + " s: " + lanes[i].name + " " + bytes(lanes[i].rates[k]) + "/s, all links " + bytes(lanes.reduce((sum, lane) => sum + (lane.rates[k] || 0), 0)) + "/s" + faultsAt(data, time);
            },
          ],
        },
      },
      [[data.start, data.end], [null, null]],
    );
    const mark = colour => {
      const made = element("i", {});
      made.style.color = `var(${colour})`;
      return made;
    };
    parts.legend.append(
      element("li", {}, mark("--kind-0"), "traffic (square-root scale, up to " + bytes(most) + "/s)"),
      element("li", {}, mark("--bad"), "fault on the link"),
    );
  }

  // ---- the operations in the pictures of violations ----

  // A picture that is wider than the screen starts at its offending operation. It has no size until its section is open.
  const pictures = new ResizeObserver(entries => {
    for (const { target } of entries.filter(entry => entry.contentRect.width > 0)) {
      const frame = target.getBoundingClientRect();
      const names = target.querySelector(".names").getBoundingClientRect();
      const culprit = target.querySelector(".culprit").getBoundingClientRect();
      target.scrollLeft += Math.max(0, Math.min(culprit.right - frame.right + 8, culprit.left - names.right - 2));
      pictures.unobserve(target);
    }
  });
  document.querySelectorAll(".picture .op.culprit").forEach(culprit => pictures.observe(culprit.closest(".picture")));

  // The names of processes and nodes stay in view while a picture scrolls.
  document.querySelectorAll(".picture > .violation").forEach(svg => {
    svg.parentElement.addEventListener("scroll", ({ target }) => {
      const x = (target.scrollLeft * svg.viewBox.baseVal.width) / svg.getBoundingClientRect().width;
      svg.querySelector(".names").setAttribute("transform", `translate(${x || 0})`);
      keepLabelsInView(svg, x || 0);
    });
  });

  /** The words of an operation that has left the view stay at its edge, until the next one of the lane needs the room. */
  function keepLabelsInView(svg, scrolled) {
    const names = svg.querySelector(".names path").getBBox();
    const ops = [...svg.querySelectorAll(".op")].map(op => ({ op, bar: op.querySelector("rect").getBBox() }));
    ops.forEach(({ op, bar }, i) => {
      const next = ops.slice(i + 1).find(other => other.bar.y === bar.y);
      const words = [...op.querySelectorAll(".op-label, .op-note")];
      const room = next ? next.bar.x - bar.x - Math.max(...words.map(text => text.getBBox().width)) - 8 : Infinity;
      const shift = Math.max(0, Math.min(room, scrolled + names.x + names.width + 4 - bar.x));
      words.forEach(text => text.setAttribute("transform", `translate(${shift})`));
      op.querySelector(".earlier")?.remove();
      if (shift > bar.width) op.append(minos.drawing("text", { class: "earlier", x: bar.x + shift, y: bar.y + 11 }, "◀ ended earlier"));
    });
  }

  document.querySelectorAll(".why-figure").forEach(figure => {
    const run = figure.closest("[data-run]")?.dataset.run ?? figure.closest("article.run")?.id;
    if (!all[run]) return;
    if (minos.messagesButton) {
      const indexes = new Set([...figure.querySelectorAll("svg [data-op]")].map(operation => +operation.dataset.op));
      const rows = [...indexes].sort((a, b) => a - b).map(index => book(run).byIndex.get(index));
      figure.append(minos.toMessages(figure, rows.filter(Boolean)));
    }
    figure.querySelectorAll("svg [data-op]").forEach(operation => {
      operation.setAttribute("tabindex", "0");
      operation.setAttribute("role", "button");
      const open = () => book(run) && minos.showOperation(book(run), +operation.dataset.op, figure, operation);
      operation.addEventListener("click", open);
      operation.addEventListener("keydown", event => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        open();
      });
    });
  });

  // ---- start: visible runs one after the other, so that the page can be read meanwhile; others when opened or printed ----

  const waiting = new Map();
  document.querySelectorAll(".ages").forEach(host => {
    const data = all[host.dataset.run];
    waiting.set(host, () => staleness(host, { key: "overview", members: [], zoomed: null }, data, data.kinds.map((label, k) => ({ k, label }))));
  });
  document.querySelectorAll(".charts").forEach((host, i) => {
    const data = all[host.dataset.run];
    if (data) waiting.set(host, () => charts(host, data));
  });

  function draw(host) {
    const todo = waiting.get(host);
    if (todo) {
      waiting.delete(host);
      todo();
    }
  }

  const isOpen = node => !node.closest("details:not([open])");

  function drawNext() {
    const host = [...waiting.keys()].find(isOpen);
    if (!host) return;
    draw(host);
    setTimeout(drawNext, 0);
  }

  /** Opens the scenario that a link leads to, or into, and scrolls there. */
  function reveal(hash) {
    const target = document.getElementById(hash.slice(1));
    const scenario = target?.closest("article.run")?.querySelector(":scope > details");
    if (!target) return;
    if (scenario) scenario.open = true;
    // Charts that appeared later would push the target away.
    [...waiting.keys()].filter(isOpen).forEach(draw);
    target.scrollIntoView({ behavior: "instant" });
  }

  reveal(location.hash);
  drawNext();
  addEventListener("hashchange", () => reveal(location.hash));
  // A click on the link that the address already names changes no hash.
  document.addEventListener("click", event => {
    const link = event.target.closest("a[href^='#']");
    if (link?.hash === location.hash) reveal(link.hash);
  });
  document.querySelectorAll("details.scenario").forEach(scenario =>
    scenario.addEventListener("toggle", () => {
      if (!scenario.open) return;
      fit();
      drawNext();
    }),
  );

  // A sheet of paper between its margins is about so wide; a canvas does not shrink by itself.
  const PAPER = 680;
  let printing = false;
  const openedForPrint = [];
  addEventListener("beforeprint", () => {
    printing = true;
    openedForPrint.push(...document.querySelectorAll("details:not([open])"));
    for (const details of openedForPrint) details.open = true;
    [...waiting.keys()].forEach(draw);
    for (const { plot: made } of drawn) made.setSize({ width: PAPER, height: made.height });
  });
  addEventListener("afterprint", () => {
    printing = false;
    fit();
    for (const details of openedForPrint.splice(0)) details.open = false;
  });

  let resizing = 0;
  addEventListener("resize", () => {
    clearTimeout(resizing);
    resizing = setTimeout(fit, 100);
  });
  function fit() {
    if (printing) return;
    for (const { plot: made, canvas } of drawn) {
      if (isOpen(canvas)) made.setSize({ width: Math.max(260, canvas.clientWidth), height: made.height });
    }
  }
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => {
    for (const { plot: made } of drawn) made.redraw(false, true);
  });
})();
