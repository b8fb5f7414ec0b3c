name: missed-deletes
description: A node misses deletes, and returns after the others have vacuumed.
nodes: 3
workload:
  keys: 50
  timeout: 1s
  clients:
    - {count: 3, rate: 25, mix: {write: 1, delete: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +2s kill n3
  - with 1500ms +100ms admin vacuum n1,n2
quiet: 1s
expect: {consistent: linearizable}
