name: sick-node-groups
description: With three Raft groups, one node's disk hangs, then one is slow, then a node lacks CPU time; every key must keep taking writes.
nodes: 3
node-options: {groups: 3, failpoints: true, election-timeout: 350ms..700ms}
workload:
  keys: 6
  timeout: 500ms
  clients:
    - {count: 12, rate: 40, mix: {write: 6, cas: 2, strongest-read: 3}}
warm-up: 3s
recover-within: 5s
plan:
  # Long enough for the others to try to balance the leaders again.
  - '0s +22s block log-sync leader'
  - '26s +12s delay log-sync leader 3s'
  - '46s +10s cpu leader 5%'
reach: recovery
quiet: 3s
expect: {strongest: linearizable}
