name: failed-checkpoint
description: A checkpoint meets an I/O error, and later the node restarts.
nodes: 3
workload:
  keys: 100
  timeout: 1s
  clients:
    - {count: 3, rate: 15, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - '0s +100ms on file fsync *.table.tmp: disk-error it once'
  - 300ms +1ms admin checkpoint n1
  - then 300ms +100ms kill n1
quiet: 1s
expect: {consistent: linearizable}
