name: set
description: Sets must not lose an added element or regain a removed one.
nodes: 5
# Frequent snapshots, so that nodes also recover from one at the lowest load.
node-options: {snapshot-every: 100}
workload:
  kind: set
  keys: 2
  timeout: 700ms
  clients:
    - {count: 5, rate: 30, mix: {add: 4, remove: 3}}
    - {count: 5, rate: 20, mix: {add: 1, remove: 1, strongest-read: 4}}
    - {count: 5, rate: 20, mix: {leader-local-read: 1, node-local-read: 1}}
load: 10%..100%
warm-up: 2s
time: 17s
schedule:
  - {fault: kill leader, for: 2s, reach: [failover, restart]}
  - {wait: 2s, fault: partition halves, for: 3s, reach: failover}
  - {wait: 2s, fault: kill minority, for: 2s, reach: [failover, restart]}
  - {wait: 2s, fault: isolate leader, for: 3s, reach: failover, until: {writes: 10, within: 10s}}
  - {wait: 1s}
quiet: 1s
expect: {strongest: kept, leader-local: any, node-local: any}
