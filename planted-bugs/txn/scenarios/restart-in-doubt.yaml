name: restart-in-doubt
description: A shard restarts with prepared transactions, whose outcome it is slow to learn.
nodes: 3
workload:
  kind: list-append
  keys: 20
  timeout: 1s
  clients:
    - {count: 12, rate: 25, mix: {consistent-txn: 1}}
warm-up: 1s
plan:
  - 0s +4s slow all>n2 150ms
  - 700ms +10ms kill n2
  - then 700ms +10ms kill n2
  - then 700ms +10ms kill n2
quiet: 1s
expect: {consistent: strict-serializable}
