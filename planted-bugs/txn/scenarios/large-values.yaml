name: large-values
description: All nodes are killed with large values in their logs.
nodes: 3
workload:
  keys: 20
  value-size: 128KiB
  timeout: 1s
  clients:
    - {count: 3, rate: 5, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +100ms kill all
quiet: 1s
expect: {consistent: linearizable}
