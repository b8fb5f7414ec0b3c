name: stale-is-not-linearizable
description: What a follower has is asked for and taken for the newest.
nodes: 3
workload:
  keys: 2
  clients:
    - count: 3
      rate: 200
      mix: {write: 1}
    - count: 3
      rate: 200
      mix: {stale-read: 1}
warm-up: 0s
time: 20s
schedule:
  - wait: 20s
quiet: 0s
stop-at-violation: true
expect: {stale: linearizable}
