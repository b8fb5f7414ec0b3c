name: jgroups-raft-301
description: A follower misses deletes, catches up by a snapshot, and is elected.
nodes: 3
workload:
  keys: 400
  timeout: 500ms
  value-size: 400
  clients:
    - {count: 6, rate: 15, mix: {write: 3, delete: 2}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 4s
quiet: 500ms
plan:
  - '0s +4s isolate follower-1'
  - 'then 5s +1s cut first-leader>follower-2'
  - 'instead 500ms +6s isolate first-leader'
expect: {consistent: linearizable}
