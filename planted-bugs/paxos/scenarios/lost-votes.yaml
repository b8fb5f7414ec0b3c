name: lost-votes
description: Each node in turn stops hearing the others while it writes.
nodes: 3
workload:
  keys: 20
  timeout: 1s
  clients:
    - {count: 3, rate: 30, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +4s slow all 20ms
  - 500ms +800ms cut all>n1
  - 1700ms +800ms cut all>n2
  - 2900ms +800ms cut all>n3
quiet: 1s
expect: {consistent: linearizable}
