name: list-append
description: Transactions that append to lists must be strict serializable under partitions and kills.
nodes: 3
workload:
  kind: list-append
  keys: 8
  timeout: 700ms
  clients:
    - {count: 6, rate: 25, mix: {strongest-txn: 1}}
# With less, transactions would rarely overlap.
load: 30%..100%
warm-up: 1s
time: 13s
schedule:
  - {fault: isolate leader, for: 3s, reach: failover, until: {writes: 30, within: 7s}}
  - {wait: 1500ms, fault: kill leader, for: 2500ms, reach: [failover, restart], until: {writes: 30, within: 7s}}
  - {wait: 2500ms, fault: partition halves, for: 2500ms, reach: failover, until: {writes: 30, within: 7s}}
  - {wait: 1s}
quiet: 1s
expect: {strongest: strict-serializable}
