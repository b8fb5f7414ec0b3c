name: catching-up
description: A node is down while the others take snapshots and drop their logs, so that it must be sent a snapshot.
nodes: 3
node-options: {snapshot-every: 100, segment-bytes: 16384}
workload:
  # So many keys, and so few writes, that what a snapshot got wrong is not written over at once.
  keys: 300
  clients:
    - {count: 3, rate: 60, mix: {write: 6, delete: 3}}
    - {count: 3, rate: 100, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 0s
time: 7s
schedule:
  - wait: 1s
    until: {writes: 200, within: 15s}
  # A store is on the disk only as far as its last snapshot. Without one n3 would come back empty, with nothing to resurrect.
  - fault: snapshot n3
    for: 500ms
  # Enough writes for several snapshots and more than one log file.
  - fault: kill n3
    for: 3s
    until: {writes: 350, within: 20s}
  - wait: 2500ms
    until: {writes: 300, within: 15s}
quiet: 0s
expect: {consistent: linearizable, stale: any}
