name: long-transactions
description: Long transactions use a key several times.
nodes: 3
workload:
  kind: list-append
  keys: 5
  max-steps: 20
  timeout: 1s
  clients:
    - {count: 3, rate: 25, mix: {consistent-txn: 1}}
warm-up: 1s
time: 1s
quiet: 1s
expect: {consistent: strict-serializable}
