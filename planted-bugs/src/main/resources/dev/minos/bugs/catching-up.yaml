name: catching-up
description: A node is down while the others take snapshots and compact their logs, so it must install a snapshot.
nodes: 3
node-options: {snapshot-every: 100, segment-bytes: 16384}
workload:
  # Many keys and few writes, so that an error in a snapshot is not overwritten at once.
  keys: 300
  clients:
    - {count: 3, rate: 60, mix: {write: 6, delete: 3}}
    - {count: 3, rate: 100, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 0s
time: 7s
schedule:
  - wait: 1s
    until: {writes: 200, within: 15s}
  # The store is durable only up to its last snapshot. Without one, n3 would restart empty, with nothing to resurrect.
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
