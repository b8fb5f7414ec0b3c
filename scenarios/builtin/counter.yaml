name: counter
description: Counters must count every add exactly once, although responses are lost and clients retry at any node.
nodes: 5
workload:
  kind: counter
  keys: 3
  # Short, so that clients retry soon: retries are what this scenario tests.
  timeout: 700ms
  clients:
    - {count: 5, rate: 40, mix: {add: 1}}
    - {count: 5, rate: 40, mix: {add: 1, strongest-read: 3}}
    - {count: 5, rate: 40, mix: {leader-local-read: 1, node-local-read: 1}}
load: 10%..100%
warm-up: 1s
time: 16s
schedule:
  - {fault: isolate leader, for: 3s, reach: failover, until: {writes: 10, within: 10s}}
  - {wait: 2s, fault: kill leader, for: 2s, reach: [failover, restart]}
  - {wait: 2s, fault: pause leader, for: 3s, reach: failover}
  - {wait: 2s, fault: transfer followers, for: 1s}
  - {wait: 1s}
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
