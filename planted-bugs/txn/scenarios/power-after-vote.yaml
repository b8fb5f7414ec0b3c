name: power-after-vote
description: A shard loses power after its vote, while the coordinator waits for the next shard.
nodes: 3
workload:
  kind: list-append
  keys: 100
  max-steps: 8
  timeout: 3s
  clients:
    # Each group begins at n1, so that node coordinates all transactions.
    - {count: 1, rate: 25, mix: {consistent-txn: 1}}
    - {count: 1, rate: 25, mix: {consistent-txn: 1}}
    - {count: 1, rate: 25, mix: {consistent-txn: 1}}
warm-up: 1s
plan:
  - 0s +1s pause n3
  - with 300ms +100ms unsync-drop n2
  - then 1s +1s pause n3
  - with 300ms +100ms unsync-drop n2
  - then 1s +1s pause n3
  - with 300ms +100ms unsync-drop n2
quiet: 1s
expect: {consistent: strict-serializable}
