name: etcd-18810
description: The new database file cannot be written during a defragmentation.
nodes: 1
workload:
  keys: 20
  clients:
    - {count: 2, rate: 50, mix: {write: 1}}
    - {count: 1, rate: 50, mix: {strongest-read: 1}}
warm-up: 1s
writeback: true
plan:
  - '0s +1s disk-error n1 write 100% member/snap/db.tmp*'
  - 'with 200ms +100ms admin defragment n1'
quiet: 1s
expect: {strongest: linearizable}
