name: segment-crash
description: A single node is killed when it has created a segment.
nodes: 1
node-options: {snapshot-every: '20'}
workload:
  keys: 50
  timeout: 1s
  clients:
    - {count: 3, rate: 15, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - '0s +100ms on file create wal/*.log: kill it'
quiet: 1s
expect: {consistent: linearizable}
