name: snapshot-crash
description: A node is killed just after it has compacted its log.
nodes: 3
node-options: {election-timeout: 400ms..800ms, snapshot-every: '30'}
workload:
  keys: 200
  timeout: 1s
  clients:
    - {count: 6, rate: 8, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 1s
time: 3s
plan:
  - '0s +200ms on file rename log: kill it'
quiet: 1s
expect: {consistent: linearizable, stale: any}
