name: isolated-node
description: One node is cut off from the others.
nodes: 3
workload:
  keys: 5
  timeout: 1s
  clients:
    - {count: 3, rate: 15, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +2s isolate n1
quiet: 1s
expect: {consistent: linearizable}
