name: lost-result
description: The result of a forwarded write does not reach the follower, which then finds a new leader.
nodes: 3
node-options: {election-timeout: 400ms..800ms}
workload:
  keys: 3
  timeout: 3s
  clients:
    - {count: 1, rate: 10, mix: {racing-cas: 1}}
    - {count: 3, rate: 10, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 1s
plan:
  # The one client with a CAS is at n1, which does not lead after this pause.
  - 0s +1500ms pause n1
  - then 1500ms +2500ms cut leader>n1
  - with 250ms +2s pause leader
quiet: 1s
expect: {consistent: linearizable, stale: any}
