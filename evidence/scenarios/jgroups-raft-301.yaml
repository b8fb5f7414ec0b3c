name: jgroups-raft-301
description: A follower misses deletes, and catches up by a snapshot.
nodes: 3
workload:
  keys: 400
  timeout: 500ms
  value-size: 200
  clients:
    - {count: 6, rate: 15, mix: {write: 3, delete: 2}}
    - {count: 3, rate: 10, mix: {consistent-read: 1}}
warm-up: 4s
quiet: 3s
plan:
  - '0s +5s isolate follower-1'
expect: {consistent: linearizable}
