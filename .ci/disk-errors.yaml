name: disk-errors
description: A store that stops on purpose after a disk error, or is asked to stop, must return with all its writes.
nodes: 1
workload:
  keys: 20
  clients:
    - {count: 4, rate: 20, mix: {write: 1, consistent-read: 1}}
plan:
  - '1s +2s disk-error n1 fsync 100%'
  - 'then 0s +2s on write within 30s: disk-error n1 write 100%'
  - 'then 4s +200ms on write within 30s: stop n1'
  - 'then 0s +200ms on write within 30s: roll n1'
expect: {consistent: linearizable}
