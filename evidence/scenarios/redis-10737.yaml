name: redis-10737
description: The power fails after a rewrite of the append-only file, on a disk that needs the fsync of directories.
nodes: 1
workload:
  keys: 20
  clients:
    - {count: 2, rate: 50, mix: {write: 1}}
    - {count: 1, rate: 50, mix: {strongest-read: 1}}
warm-up: 1s
writeback: true
plan:
  - '0s +100ms admin rewrite n1'
  - 'then 1s +100ms unsync-drop n1 strict'
quiet: 1s
expect: {strongest: linearizable}
