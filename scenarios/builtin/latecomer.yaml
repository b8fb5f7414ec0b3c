name: latecomer
description: All nodes are killed; two restart, accept writes and lose their leader; then the third returns with an older log.
nodes: 3
workload:
  keys: 5
  timeout: 2s
  clients:
    - {count: 2, rate: 10, mix: {write: 1}}
    - {count: 1, rate: 100, mix: {strongest-read: 1}}

warm-up: 2s
time: 28s
plan:
  # Each pause causes an election, so every log holds entries of later terms than the first.
  - 1s +2s pause leader
  - 4s +2s pause leader
  - 8s +1s kill n2,n3
  - 8s +10s kill n1
  # A node that lost its term restarts with a low one, so its newer entries look older than those of n1.
  - 17s +6s kill leader
quiet: 1s
reach: [failover, restart]
expect: {strongest: linearizable}
