name: postgres-fsync
description: A checkpoint cannot sync the table, the next one succeeds, and then the power fails.
nodes: 1
workload:
  keys: 4
  # An update of a row, or its first read, would write its page again, and so repair it.
  writes-per-key: 1
  value-size: 1KiB
  clients:
    - {count: 2, rate: 50, mix: {write: 1}}
    - {count: 1, rate: 2, mix: {strongest-read: 1}}
warm-up: 1s
writeback: true
plan:
  - '0s +100ms admin checkpoint n1'
  # 16384 is the table's file. Later writes would repair the few pages of its index.
  - 'then 1s +1s disk-error n1 fsync 100% base/*/16384'
  - 'with 100ms +100ms admin checkpoint n1'
  - 'then 500ms +100ms unsync-drop n1'
quiet: 1s
expect: {strongest: linearizable}
