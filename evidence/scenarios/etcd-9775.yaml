name: etcd-9775
description: Watchers move to a follower while a snapshot is on its way there.
nodes: 3
node-options: {snapshot-every: 1000}
workload:
  kind: watch
  keys: 20
  clients:
    - {count: 12, rate: 60, mix: {write: 1}}
    - {count: 24, mix: {watch: 1}}
warm-up: 1s
plan:
  - '0s +1s until 6500 writes within 40s: isolate follower-1'
  - 'then 0s +10s throttle first-leader>follower-1 60000B/s'
expect: {watch: kept}
