"use strict";
/* global minos */
// Places the operations of one key: a lane for each client, and the events in their order. Lengths are pixels.
(() => {
  const { caption, grouped } = minos.timeline;
  // Out of one array with a fraction, STEP would be a floating-point number to V8, which then converts every event.
  const STEP = 9;
  const CHARACTER = 6.2;
  const MAX_LANES = 32;

  /** Chinese characters and emoji are about twice as wide as others. */
  const columns = text => text.length + (text.match(/[\u2e80-\u{10ffff}]/gu)?.length ?? 0);

  /** Sets the lane of each operation, and returns the first process of each lane. Processes in a lane do not overlap. */
  function assignLanes(ops, clients) {
    const processes = grouped(ops, op => [op.process]);
    // A client of a run changes its process number in steps of clients + 1; see ClientLog.java.
    const clientOf = process => (clients ? process % (clients + 1) : processes.size <= MAX_LANES ? process : 0);
    const lanes = [];
    for (const [, ofClient] of [...grouped(processes.values(), own => [clientOf(own[0].process)])].sort(([a], [b]) => a - b)) {
      const busyUntil = [];
      const base = lanes.length;
      for (const own of ofClient) {
        const free = busyUntil.findIndex(end => end < own[0].invoked);
        const lane = free < 0 ? busyUntil.length : free;
        busyUntil[lane] = own.at(-1).ended;
        lanes[base + lane] ??= own[0].process;
        for (const op of own) op.lane = base + lane;
      }
    }
    return lanes;
  }

  /** The events from left to right, with room for each caption. A step of the order stands as early as it can. */
  function layOut(ops, order) {
    // Each position in the history has three places: for an invocation, for steps, and for an end.
    const byInvocation = new Map();
    for (const op of ops) {
      op.start = { op, at: 3 * op.invoked, step: 0, time: op.time, x: 0 };
      op.end = { op, at: 3 * op.ended + 2, step: 0, time: op.time + Math.max(0, op.took), x: 0 };
      op.point = null;
      byInvocation.set(op.invoked, op);
    }
    const points = [];
    let latest = 0;
    order.forEach((invoked, i) => {
      const op = byInvocation.get(invoked);
      latest = Math.max(latest, invoked);
      if (op) points.push((op.point = { op, at: 3 * latest + 1, step: i + 1, time: -1, x: 0 }));
    });
    // The starts and the points are in order already, so the sort only has to merge them.
    const events = ops.map(op => op.start).concat(points, ops.map(op => op.end)).sort((a, b) => a.at - b.at);
    const taken = [];
    let [x, time] = [0, -1];
    for (const event of events) {
      const { op } = event;
      event.x = x = Math.max(x + STEP, event === op.start ? (taken[op.lane] ?? 0) : 0);
      event.time = time = Math.max(time, event.time);
      if (event === op.start) taken[op.lane] = op.captionEnd = x + Math.ceil(CHARACTER * columns(caption(op))) + STEP;
    }
    return { events, points, length: Math.max(x, ...taken) + STEP };
  }

  Object.assign(minos.timeline, { STEP, CHARACTER, assignLanes, layOut });
})();
