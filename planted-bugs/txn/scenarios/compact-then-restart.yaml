name: compact-then-restart
description: Keys are deleted between a checkpoint and a compaction, and then all nodes restart.
nodes: 3
workload:
  keys: 50
  timeout: 1s
  clients:
    - {count: 3, rate: 25, mix: {write: 1, delete: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +1ms admin checkpoint all
  - then 1s +1ms admin compact all
  - then 0s +100ms kill all
quiet: 1s
expect: {consistent: linearizable}
