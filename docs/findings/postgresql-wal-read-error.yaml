name: postgresql-wal-read-error
description: A server is killed with a long log to replay, and one in ten reads of that log fails.
nodes: 1
workload:
  keys: 8
  writes-per-key: 2
  value-size: 1800
  clients:
    - {count: 3, rate: 300, mix: {write: 9, strongest-read: 1}}
quiet: 2s
expect: {strongest: linearizable}
plan:
  - '5s +1s kill n1'
  - 'with 500ms +6s disk-error n1 read pg_wal/* 10%'
