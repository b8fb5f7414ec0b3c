name: retries
description: A write must take effect once, although its client repeats it at any node, and after failovers, restarts and snapshots.
nodes: 3
node-options: {snapshot-every: 100}
workload:
  kind: retries
  keys: 3
  timeout: 700ms
  clients:
    - {count: 3, rate: 15, mix: {retried-write: 1}}
    # These clients wait for seconds before they repeat a write, so that every fault falls between two copies.
    - {count: 12, rate: 5, mix: {held-write: 1}}
    - {count: 3, rate: 20, mix: {strongest-read: 1, leader-local-read: 1, node-local-read: 1}}
warm-up: 1s
time: 14s
schedule:
  - {wait: 1s, fault: kill leader, for: 2s, reach: [failover, restart]}
  - {wait: 2s, fault: pause leader, for: 2s, reach: failover}
  - {wait: 2s, fault: kill all, for: 500ms, reach: restart}
  - {wait: 4s, until: {writes: 20, within: 10s}}
quiet: 1s
expect: {strongest: kept, leader-local: kept, node-local: kept}
