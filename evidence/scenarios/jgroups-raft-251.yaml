name: jgroups-raft-251
description: Three of five nodes restart, first the one with the shortest log and last the one with the second shortest.
nodes: 5
workload:
  keys: 50
  timeout: 500ms
  clients:
    - {count: 5, rate: 10, mix: {write: 1}}
    - {count: 5, rate: 5, mix: {consistent-read: 1}}
warm-up: 1s
quiet: 1s
plan:
  - '0s +3s kill follower-1'
  - '1s +12s kill follower-2'
  - '2s +6s kill follower-3'
  - '2s +17s kill first-leader,follower-4'
expect: {consistent: linearizable}
