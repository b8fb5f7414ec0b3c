name: lock
description: Expiring locks, some held for too long; a write with a stale fencing token must be rejected.
nodes: 5
workload:
  kind: lock
  keys: 2
  ttl: 600ms
  timeout: 700ms
  clients:
    - {count: 5, rate: 20, mix: {hold: 3, overstay: 1}}
    - {count: 5, rate: 50, mix: {strongest-read: 1}}
load: 10%..100%
warm-up: 1s
time: 16s
schedule:
  - {fault: pause leader, for: 3s, reach: failover}
  - {wait: 2s, fault: isolate leader, for: 3s, reach: failover, until: {writes: 10, within: 10s}}
  - {wait: 2s, fault: kill leader, for: 2s, reach: [failover, restart]}
  - {wait: 2s, fault: transfer followers, for: 1s}
  - {wait: 1s}
quiet: 1s
expect: {strongest: linearizable, fencing: kept}
