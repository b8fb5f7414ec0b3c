name: rocksdb-6949
description: The manifest cannot be synced at the end of a flush.
nodes: 1
workload:
  keys: 20
  clients:
    - {count: 2, rate: 50, mix: {write: 1}}
    - {count: 1, rate: 50, mix: {strongest-read: 1}}
warm-up: 1s
writeback: true
plan:
  # The first flush starts a new manifest, which is safe.
  - '0s +100ms admin flush n1'
  - 'then 0s +100ms on file fsync MANIFEST-*: disk-error it once'
  - '2s +100ms admin flush n1'
recover-within: 5s
quiet: 1s
expect: {strongest: linearizable}
