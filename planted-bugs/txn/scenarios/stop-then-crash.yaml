name: stop-then-crash
description: A node stops gracefully, serves again and is killed.
nodes: 3
workload:
  keys: 50
  timeout: 1s
  clients:
    - {count: 3, rate: 15, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +100ms stop n1
  - then 1s +100ms kill n1
quiet: 1s
expect: {consistent: linearizable}
