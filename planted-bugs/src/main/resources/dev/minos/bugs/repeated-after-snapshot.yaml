name: repeated-after-snapshot
description: A node installs a snapshot between two copies of a write.
nodes: 3
node-options: {snapshot-every: 100, segment-bytes: 16384}
workload:
  kind: retries
  keys: 3
  clients:
    - {count: 3, rate: 60, mix: {retried-write: 1}}
    - {count: 60, rate: 5, mix: {held-write: 1}}
    - {count: 3, rate: 20, mix: {consistent-read: 1, stale-read: 1}}
warm-up: 1s
time: 7s
schedule:
  # Enough writes for several snapshots and more than one log file.
  - {wait: 1s, fault: kill n3, for: 3s, until: {writes: 350, within: 20s}}
  - {wait: 3s, until: {writes: 300, within: 15s}}
quiet: 0s
expect: {consistent: kept, stale: kept}
