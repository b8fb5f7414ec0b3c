name: clock-back
description: The wall clock of an isolated leader is set back.
nodes: 3
node-options: {election-timeout: 600ms..2s}
workload:
  keys: 4
  timeout: 500ms
  clients:
    - {count: 6, rate: 10, mix: {write: 1}}
    - {count: 6, rate: 30, mix: {consistent-read: 5, stale-read: 1}}
warm-up: 1s
plan:
  # The first fault of a run begins late, which would spoil the timing of those below.
  - 0s +500ms slow all 1ms
  - 1s +3s isolate first-leader
  - with 100ms +3s clock first-leader -10s
quiet: 1s
expect: {consistent: linearizable, stale: any}
