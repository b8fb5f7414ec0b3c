name: late-votes
description: The votes of one node reach a proposer a round later than those of the other.
nodes: 3
workload:
  keys: 3
  timeout: 1s
  clients:
    - {count: 3, rate: 8, mix: {write: 1}}
    # Each group begins at n1, so these keep its ballots ahead.
    - {count: 1, rate: 50, mix: {cas: 1}}
    - {count: 1, rate: 50, mix: {cas: 1}}
    - {count: 1, rate: 50, mix: {cas: 1}}
    - {count: 1, rate: 50, mix: {cas: 1}}
    - {count: 1, rate: 50, mix: {cas: 1}}
    - {count: 3, rate: 20, mix: {consistent-read: 1}}
warm-up: 1s
plan:
  - 0s +6s slow n2>n1 30ms
  - 0s +6s slow n3>n1 75ms jitter 10ms
quiet: 1s
expect: {consistent: linearizable}
