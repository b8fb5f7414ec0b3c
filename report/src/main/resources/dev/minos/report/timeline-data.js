"use strict";
/* global minos */
// The operations of a timeline, and their words. TimelineSection.java packs the data.
(() => {
  const OUTCOMES = { ok: "ok", refused: "refused", fail: "failed", info: "indeterminate" };
  const MARKS = { ok: "", refused: "≠ ", fail: "✕ ", info: "? " };

  const seconds = micros => (micros / 1e6).toFixed(3) + " s";
  const isStale = op => op.age >= 0;
  const caption = op => (isStale(op) ? "▽ " : MARKS[op.outcome]) + (op.mode && `[${op.mode}] `) + op.label + (op.node && " @" + op.node);

  function grouped(items, namesOf) {
    const groups = new Map();
    for (const item of items) {
      for (const name of namesOf(item)) (groups.get(name) ?? groups.set(name, []).get(name)).push(item);
    }
    return groups;
  }

  /** The data with the operations of each key. A transaction also belongs to the key of each of its steps. */
  async function unpack(packed) {
    const data = await minos.unpackJson(packed);
    const { invoked, indexShift, span, time, took, process, kind, outcome, label, mode, node, error, writes, value, touches, age, hashes } = data.columns;
    // One literal with every field, those of the layout too: objects that grow field by field are slow.
    const ops = invoked.map((at, i) => ({
      invoked: at, ended: at + Math.max(0, span[i]), index: at + indexShift[i], time: time[i], took: took[i],
      process: process[i], kind: kind[i], outcome: outcome[i], label: label[i], mode: mode[i], node: node[i], error: error[i],
      writes: writes[i], value: value[i], touches: touches[i], age: age[i], hashes: hashes[i], lane: 0, start: null, end: null, point: null, captionEnd: 0,
    }));
    let next = 0;
    data.keys = data.keys.flatMap(key => {
      key.ops = ops.slice(next, (next += key.size));
      if (key.name != null) return key;
      return [key, ...[...grouped(key.ops, op => op.touches)].map(([name, some]) => ({ ...key, id: null, name, ops: some }))];
    });
    return data;
  }

  minos.timeline = { OUTCOMES, seconds, isStale, caption, grouped, unpack };
})();
