name: hung-follower-disk
description: A follower's disk hangs while it still hears the leader; it must end its watches instead of leaving them silent.
nodes: 3
node-options: {failpoints: true, election-timeout: 1s..3s}
evidence: this replica has stalled
workload:
  kind: watch
  keys: 10
  max-silence: 12s
  clients:
    - {count: 3, rate: 10, mix: {write: 3, delete: 1}}
    - {count: 6, mix: {watch: 1}}
warm-up: 3s
plan:
  - '0s +20s block log-sync follower-1'
reach: recovery
quiet: 2s
expect: {watch: kept, timeliness: kept}
