name: pairs
description: Registers are written and read, without faults.
nodes: 3
workload:
  keys: 5
  clients:
    - count: 3
      rate: 50
      mix: {write: 6, consistent-read: 3}
    - count: 3
      rate: 50
      mix: {consistent-read: 1}
warm-up: 1s
time: 6s
schedule:
  - wait: 6s
quiet: 1s
expect: {consistent: linearizable}
