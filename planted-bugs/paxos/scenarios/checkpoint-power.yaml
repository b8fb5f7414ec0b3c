name: checkpoint-power
description: A single node loses power after a checkpoint.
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
  - '0s +100ms on snapshot after 100ms: unsync-drop n1'
quiet: 1s
expect: {consistent: linearizable}
