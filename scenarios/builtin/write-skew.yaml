name: write-skew
description: No faults; as many transactions as possible at the strongest level, on keys that are still being created.
nodes: 3
workload:
  kind: list-append
  keys: 6
  writes-per-key: 2
  max-steps: 8
  clients:
    - {count: 12, mix: {strongest-txn: 1}}
warm-up: 0s
time: 5s
# Rare anomalies need a number of transactions, however fast the machine is.
schedule:
  - {wait: 5s, until: {writes: 5000, within: 50s}}
quiet: 0s
reach: 100 write
expect: {strongest: strict-serializable}
