name: rocksdb-6288
description: The node cannot read its log while it recovers from a power failure.
nodes: 1
workload:
  keys: 20
  # In older builds of Minos, the first 4 MiB of the log stay cached after a power failure.
  value-size: 48KiB
  clients:
    - {count: 2, rate: 50, mix: {write: 1}}
    - {count: 1, rate: 50, mix: {strongest-read: 1}}
warm-up: 5s
writeback: true
plan:
  - '0s +4s disk-error n1 read 100% *.log'
  - 'with 200ms +100ms unsync-drop n1'
quiet: 1s
expect: {strongest: linearizable}
