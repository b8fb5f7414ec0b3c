name: cut-off
description: One node is briefly isolated while clients read and write.
nodes: 3
workload:
  keys: 10
  timeout: 1s
  clients:
    - {count: 3, rate: 100, mix: {write: 4, cas: 1, delete: 1, consistent-read: 4}}
warm-up: 1s
time: 6s
schedule:
  # Long enough to elect a new leader if the isolated node is the leader.
  - {wait: 500ms, fault: isolate one, for: 3500ms}
  - {wait: 2s}
quiet: 1s
expect: {consistent: linearizable}
