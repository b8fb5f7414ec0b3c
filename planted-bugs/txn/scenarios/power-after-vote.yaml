name: power-after-vote
description: Shards lose power between their vote and their commit.
nodes: 3
workload:
  kind: list-append
  keys: 60
  timeout: 1s
  clients:
    - {count: 3, rate: 25, mix: {consistent-txn: 1}}
warm-up: 1s
plan:
  - 0s +5s slow all 100ms
  - '500ms +100ms on file fsync *.log after 20ms: unsync-drop all'
  - 'then 400ms +100ms on file fsync *.log after 20ms: unsync-drop all'
  - 'then 400ms +100ms on file fsync *.log after 20ms: unsync-drop all'
  - 'then 400ms +100ms on file fsync *.log after 20ms: unsync-drop all'
quiet: 1s
expect: {consistent: strict-serializable}
