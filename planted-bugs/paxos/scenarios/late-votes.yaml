name: late-votes
description: The votes of one node reach a proposer a round later than those of the other.
nodes: 3
workload:
  keys: 1
  timeout: 1s
  clients:
    - {count: 2, rate: 5, mix: {cas: 1}}
    - {count: 1, rate: 50, mix: {cas: 1}}
    - {count: 2, rate: 5, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +6s slow n2>n3 30ms
  - 0s +6s slow n1>n3 75ms jitter 10ms
quiet: 1s
expect: {consistent: linearizable}
