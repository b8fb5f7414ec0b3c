name: slow-writer
description: The proposals of one node reach a second node long before the rest.
nodes: 5
workload:
  keys: 8
  timeout: 1s
  clients:
    - {count: 5, rate: 2, mix: {write: 1}}
    - {count: 5, rate: 60, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +4s slow n1>n3,n4,n5 300ms
  - 0s +4s slow n2>n3,n4,n5 20ms
quiet: 1s
expect: {consistent: linearizable}
