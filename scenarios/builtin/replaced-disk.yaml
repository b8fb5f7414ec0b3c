name: replaced-disk
description: A member is replaced under its id; its old disk returns while the leader is down, and must not help to elect a node that lacks writes.
nodes: 3
workload:
  keys: 5
  timeout: 2s
  clients:
    - {count: 3, rate: 10, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {strongest-read: 1}}

warm-up: 2s
plan:
  - '0s +100ms save follower-1'
  - 'then 0s +1s replace follower-1'
  # The next step ends this one, once the leader and the new disk alone have acknowledged 30 writes.
  - 'then 1s +60s kill follower-2'
  # The old disk and follower-2 both lack those writes, and are a majority of the ids. They have 20 s to start and to elect.
  - 'instead 1s +20s on write 30 within 50s: kill first-leader'
  - 'with 0s +500ms restore follower-1'
quiet: 1s
reach: [restart, recovery]
expect: {strongest: linearizable}
