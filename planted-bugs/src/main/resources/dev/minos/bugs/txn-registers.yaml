name: txn-registers
description: Short transactions conflict on a few keys, without faults.
nodes: 3
workload:
  kind: rw-register
  keys: 4
  max-steps: 3
  clients:
    - {count: 6, rate: 60, mix: {consistent-txn: 1}}
warm-up: 1s
time: 4s
schedule:
  - {wait: 4s, until: {writes: 500, within: 30s}}
quiet: 0s
expect: {consistent: serializable}
