name: deaf-leader
description: A leader replicates writes, but hears no reply and steps down.
nodes: 3
node-options: {election-timeout: 400ms..800ms}
workload:
  keys: 4
  timeout: 3s
  clients:
    - {count: 6, rate: 10, mix: {write: 1}}
    - {count: 6, rate: 30, mix: {consistent-read: 5, stale-read: 1}}
warm-up: 1s
time: 6s
schedule:
  - {fault: cut followers>leader, for: 2s, reach: failover}
  - {wait: 1s}
quiet: 1s
expect: {consistent: linearizable, stale: any}
