name: log
description: Append-only logs must not lose, duplicate or reorder a message. For a store with logs; Minos' own nodes have none.
nodes: 3
workload:
  kind: log
  keys: 3
  timeout: 1s
  clients:
    - {count: 3, rate: 20, mix: {send: 1}}
    - {count: 3, rate: 15, mix: {strongest-poll: 1, leader-local-poll: 1, node-local-poll: 1}}
warm-up: 3s
time: 15s
schedule:
  - {fault: isolate leader, for: 4s, reach: failover, until: {writes: 10, within: 10s}}
  - {wait: 3s, fault: kill leader, for: 4s, reach: [failover, restart]}
  - {wait: 4s}
quiet: 1s
expect: {strongest: kept, leader-local: kept, node-local: kept}
