name: deposed-restart
description: An isolated leader restarts with uncommitted entries.
nodes: 3
node-options: {election-timeout: 400ms..800ms}
workload:
  keys: 300
  # Writers give up soon, so that a leader without a majority collects many entries.
  timeout: 200ms
  clients:
    - {count: 21, rate: 5, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1, stale-read: 1}}
warm-up: 1s
plan:
  - '0s +1500ms until 10 writes within 8s: isolate first-leader'
  - with 700ms +1500ms kill first-leader
quiet: 1s
expect: {consistent: linearizable, stale: any}
