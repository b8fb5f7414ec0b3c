name: strict-power
description: A single node loses power, on a disk that keeps only synced directories.
nodes: 1
workload:
  keys: 50
  timeout: 1s
  clients:
    - {count: 3, rate: 15, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  # The names of a first start count as durable, so the vacuum must begin a new segment.
  - 0s +1ms admin vacuum n1
  - then 1s +100ms unsync-drop n1 strict
quiet: 1s
expect: {consistent: linearizable}
