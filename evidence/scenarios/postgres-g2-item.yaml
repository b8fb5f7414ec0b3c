name: postgres-g2-item
description: Many clients run long transactions on keys that are still being created, without faults.
nodes: 1
workload:
  kind: list-append
  keys: 6
  writes-per-key: 2
  max-steps: 8
  clients:
    - {count: 12, mix: {serializable-txn: 1}}
warm-up: 0s
time: 5s
schedule:
  - {wait: 5s, until: {writes: 5000, within: 30s}}
quiet: 0s
expect: {serializable: serializable}
