name: single-node-power-failure
description: The only node loses power while clients write.
nodes: 1
workload:
  keys: 1000
  clients:
    - {count: 6, rate: 40, mix: {write: 1}}
    - {count: 2, rate: 40, mix: {consistent-read: 1}}
warm-up: 1s
quiet: 0s
plan:
  - '0s +100ms unsync-drop n1'
  - 'then 2s +100ms unsync-drop n1'
  - 'then 2s +100ms unsync-drop n1'
expect: {consistent: linearizable}
