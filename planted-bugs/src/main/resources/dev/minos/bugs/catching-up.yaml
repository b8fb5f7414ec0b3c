name: catching-up
description: A node is down while the others take snapshots and drop their logs, so that it must be sent a snapshot.
nodes: 3
node-options: {snapshot-every: 100, segment-bytes: 16384}
workload:
  # So many keys, and so few writes, that what a snapshot got wrong is not written over at once.
  keys: 300
  clients:
    - {count: 3, rate: 40, mix: {write: 6, delete: 3}}
    - {count: 3, rate: 150, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 2s
time: 10s
plan:
  # A store is on the disk only as far as its last snapshot. Without one n3 would come back empty, with nothing to resurrect.
  - 1s +500ms snapshot n3
  - 2s +5s kill n3
quiet: 1s
expect: {consistent: linearizable, stale: any}
