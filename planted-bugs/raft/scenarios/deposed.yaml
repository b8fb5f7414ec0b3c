name: deposed
description: An isolated leader collects entries, and returns after its successor has committed others.
nodes: 3
node-options: {election-timeout: 400ms..800ms}
workload:
  keys: 200
  timeout: 1s
  clients:
    - {count: 6, rate: 8, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 1s
time: 9s
schedule:
  # Long enough for the old leader to campaign, so that its requests for votes follow its old entries.
  - {fault: isolate leader, for: 3s, reach: failover}
  - {wait: 1500ms}
quiet: 1s
expect: {consistent: linearizable, stale: any}
