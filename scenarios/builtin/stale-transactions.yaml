name: stale-transactions
description: Transactions built from stale reads are not serializable, while consistent ones beside them are strict serializable.
nodes: 3
workload:
  kind: list-append
  # Few keys, so that transactions conflict. Each mode has its own.
  keys: 4
  timeout: 1s
  clients:
    - {count: 3, rate: 25, mix: {strongest-txn: 1}}
    - {count: 6, rate: 20, mix: {node-local-txn: 1}}
# With less, transactions would rarely overlap.
load: 30%..100%
warm-up: 1s
time: 13s
schedule:
  # The follower lags on any machine: its clients read old lists, then append to them at the leader.
  - {fault: slow follower 250ms, for: 5s, until: {writes: 200, within: 15s}}
  - {wait: 2s, fault: isolate leader, for: 4s, reach: failover, until: {writes: 30, within: 7s}}
  - {wait: 2s}
quiet: 1s
expect: {strongest: strict-serializable, node-local: not serializable}
