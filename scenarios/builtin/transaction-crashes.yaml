name: transaction-crashes
description: All nodes are paused, then killed, during transactions; no commit may be lost, and no failed transaction may commit.
nodes: 3
workload:
  kind: list-append
  keys: 8
  timeout: 700ms
  clients:
    - {count: 6, rate: 25, mix: {strongest-txn: 1}}
warm-up: 1s
time: 9s
schedule:
  # Longer than the timeout, so that clients give up on transactions that the store can still commit.
  - {wait: 1s, fault: pause all, for: 2s}
  - {wait: 2s, until: {writes: 30, within: 10s}}
  - {fault: kill all, for: 1s, reach: restart}
  - {wait: 3s, until: {writes: 30, within: 20s}}
quiet: 1s
expect: {strongest: strict-serializable}
