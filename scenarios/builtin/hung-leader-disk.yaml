name: hung-leader-disk
description: The leader's disk hangs while its heartbeats continue; the other two nodes must take over and accept writes.
nodes: 3
node-options: {failpoints: true, election-timeout: 1s..3s}
# The run is inconclusive if the leader was replaced for another reason.
evidence: its log hangs
workload:
  keys: 10
  timeout: 1s
  clients:
    - {count: 3, rate: 20, mix: {write: 6, cas: 2, strongest-read: 3}}
warm-up: 3s
recover-within: 15s
plan:
  - '0s +20s block log-sync leader'
reach: [failover, recovery]
quiet: 2s
expect: {strongest: linearizable}
