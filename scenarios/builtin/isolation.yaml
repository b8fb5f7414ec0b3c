name: isolation
description: No faults; contended transactions at each isolation level of the system must provide what that level claims.
nodes: 3
workload:
  kind: list-append
  keys: 4
  # Keys are retired early, so that many transactions create one: databases treat an insert differently from an update.
  writes-per-key: 4
  max-steps: 6
  # Every level gets a group like this one.
  clients:
    - {count: 8, rate: 60, mix: {strongest-txn: 1}}
warm-up: 1s
time: 6s
# A slow machine takes longer, and tests as much.
schedule:
  - {wait: 6s, until: {writes: 2500, within: 30s}}
quiet: 0s
reach: 100 write
expect: {strongest: strict-serializable}
