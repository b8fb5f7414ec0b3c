name: failed-fsync
description: The fsyncs of a single node fail, and then it loses power.
nodes: 1
workload:
  keys: 50
  timeout: 1s
  clients:
    - {count: 3, rate: 30, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +2s disk-error n1 fsync 100%
  - then 500ms +100ms unsync-drop n1
quiet: 1s
expect: {consistent: linearizable}
