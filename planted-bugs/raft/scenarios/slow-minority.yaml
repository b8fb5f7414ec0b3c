name: slow-minority
description: Two of five nodes are cut off, and a slow link between them makes each ask twice for a vote.
nodes: 5
node-options: {election-timeout: 400ms..800ms}
workload:
  keys: 200
  timeout: 1s
  clients:
    - {count: 6, rate: 8, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 1s
plan:
  - 0s +3s slow follower-1<>follower-2 150ms
  - 0s +3s partition follower-1,follower-2
quiet: 2s
expect: {consistent: linearizable, stale: any}
