name: late-vote
description: The last shard votes long after the others have prepared.
nodes: 3
workload:
  kind: list-append
  keys: 20
  timeout: 1s
  clients:
    - {count: 6, rate: 25, mix: {consistent-txn: 1}}
warm-up: 1s
plan:
  - 0s +600ms pause n3
  - then 400ms +600ms pause n3
quiet: 1s
expect: {consistent: strict-serializable}
