name: slow-follower
description: One follower receives the leader's messages late, while the other two nodes commit at full speed.
nodes: 3
workload:
  keys: 2
  clients:
    - {count: 3, rate: 40, mix: {write: 1}}
    # Two rates at every node, so that reads arrive while another read waits for the leader's response.
    - {count: 3, rate: 50, mix: {consistent-read: 1}}
    - {count: 3, rate: 3, mix: {consistent-read: 1}}
warm-up: 1s
time: 6s
schedule:
  - fault: slow leader>follower 200ms
    for: 5s
    until: {writes: 200, within: 15s}
  - wait: 1s
quiet: 0s
expect: {consistent: linearizable}
