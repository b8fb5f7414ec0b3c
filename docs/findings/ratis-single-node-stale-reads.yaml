name: ratis-single-node-stale-reads
description: A single node is killed amid writes, and is read as soon as it leads again.
nodes: 1
node-options: {election-timeout: 300ms..600ms}
workload:
  keys: 5
  timeout: 1s
  clients:
    - {count: 4, rate: 20, mix: {write: 1}}
    # Unlike the consistent reads, these do not wait until Minos has seen a leader.
    - {count: 8, rate: 50, mix: {follower-read: 1}}
warm-up: 1s
plan:
  - 0s +10s slow-fsync n1 50ms
  - with 1s +100ms kill n1
  - then 1s +100ms kill n1
  - then 1s +100ms kill n1
quiet: 1s
expect: {follower: linearizable}
