name: outlived-lease
description: The leader is partitioned from its followers for much longer than its lease, while clients still reach it.
nodes: 3
node-options: {leader-lease: 1s}
workload:
  keys: 5
  # Ratis deposes a leader that gets no write for an election timeout, which would hide the bug.
  timeout: 400ms
  clients:
    - count: 6
      rate: 20
      mix: {write: 1}
    - count: 3
      rate: 40
      mix: {consistent-read: 1, default-read: 1}
warm-up: 2s
time: 7s
schedule:
  - fault: isolate leader
    for: 7s
quiet: 1s
expect: {consistent: linearizable, default: any}
