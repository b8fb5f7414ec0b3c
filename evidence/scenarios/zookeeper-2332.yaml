name: zookeeper-2332
description: The disk is full when the server first writes to a new transaction log.
nodes: 1
workload:
  keys: 20
  clients:
    - {count: 2, rate: 50, mix: {write: 1}}
    - {count: 1, rate: 50, mix: {strongest-read: 1}}
warm-up: 1s
writeback: true
node-options: {snapshot-every: 100}
plan:
  - '0s +1s on file create version-2/log.*: disk-full it'
  - 'then 0s +100ms kill n1'
quiet: 1s
expect: {strongest: linearizable}
