name: cut-leader
description: The leader is repeatedly partitioned from its followers while clients still reach it.
nodes: 3
# The old leader steps down after the upper bound; a follower starts an election near the lower one.
node-options: {election-timeout: 500ms..3s}
workload:
  keys: 5
  timeout: 1s
  clients:
    - count: 3
      rate: 100
      mix: {write: 6, cas: 2, delete: 1}
    - count: 6
      rate: 60
      mix: {consistent-read: 1}
    - count: 3
      rate: 50
      mix: {stale-read: 1}
warm-up: 1s
time: 20s
schedule:
  - fault: isolate leader
    for: 3s
    until: {writes: 50, within: 7s}
  - wait: 1s
    until: {writes: 50, within: 5s}
quiet: 1s
expect: {consistent: linearizable, stale: any}
