name: zookeeper-2845
description: A leader is cut off with writes that only it has logged, rejoins, and restarts.
nodes: 3
workload:
  keys: 600
  timeout: 300ms
  clients:
    - {count: 12, rate: 10, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {quorum-read: 1}}
warm-up: 5s
quiet: 500ms
plan:
  - '0s +4s isolate first-leader'
  - 'then 1500ms +100ms kill first-leader'
expect: {quorum: linearizable}
