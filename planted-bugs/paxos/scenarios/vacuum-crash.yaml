name: vacuum-crash
description: A single node is killed in the middle of a vacuum.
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
  - '0s +100ms on file rename table.old: kill it'
  - 500ms +100ms admin vacuum n1
quiet: 1s
expect: {consistent: linearizable}
