name: pages
description: Range scans by prefix, in every read mode, must return every existing key once and no other key.
nodes: 5
workload:
  kind: pages
  keys: 40
  limit: 15
  timeout: 1s
  clients:
    - {count: 5, rate: 60, mix: {write: 2, delete: 1}}
    - {count: 5, rate: 40, mix: {strongest-read: 1}}
    - {count: 5, rate: 40, mix: {leader-local-read: 1, node-local-read: 1}}
load: 10%..100%
warm-up: 1s
time: 17s
schedule:
  - {fault: partition halves, for: 3s, reach: failover}
  - {wait: 2s, fault: isolate leader, for: 3s, reach: failover, until: {writes: 10, within: 10s}}
  - {wait: 2s, fault: kill leader, for: 2s, reach: [failover, restart]}
  - {wait: 2s, fault: pause leader, for: 2s, reach: failover}
  - {wait: 1s}
quiet: 1s
expect: {strongest: kept, leader-local: any, node-local: any, page: kept}
