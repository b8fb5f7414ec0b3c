name: coordinator-checkpoint
description: All nodes write a checkpoint and stop while commits are on their way.
nodes: 3
workload:
  kind: list-append
  keys: 60
  timeout: 1s
  clients:
    - {count: 12, rate: 25, mix: {consistent-txn: 1}}
warm-up: 1s
plan:
  - 0s +3s slow all 50ms
  - 500ms +100ms stop all
  - then 700ms +100ms stop all
quiet: 1s
expect: {consistent: strict-serializable}
