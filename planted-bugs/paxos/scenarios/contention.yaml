name: contention
description: All nodes write one key over links of different speeds.
nodes: 3
workload:
  keys: 1
  timeout: 1s
  clients:
    - {count: 3, rate: 80, mix: {write: 1, cas: 1}}
    - {count: 3, rate: 80, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +3s slow n1 10ms jitter 8ms
quiet: 1s
expect: {consistent: linearizable}
