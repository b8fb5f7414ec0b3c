name: ratis-2001
description: A leader and one follower are cut off with writes that only they have logged, and rejoin.
nodes: 5
workload:
  keys: 200
  timeout: 500ms
  clients:
    - {count: 10, rate: 5, mix: {write: 1}}
    - {count: 5, rate: 5, mix: {follower-read: 1}}
warm-up: 2s
plan:
  - '0s +6s partition leader-minority'
expect: {follower: linearizable}
