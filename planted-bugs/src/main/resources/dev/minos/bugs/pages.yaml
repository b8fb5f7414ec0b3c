name: pages
description: Keys are written, deleted and scanned.
nodes: 3
workload:
  keys: 20
  clients:
    - count: 3
      rate: 50
      mix: {write: 6, delete: 1, consistent-read: 3}
    - count: 3
      rate: 50
      mix: {consistent-read: 1}
warm-up: 1s
time: 6s
schedule:
  - wait: 6s
quiet: 1s
expect: {consistent: linearizable}
