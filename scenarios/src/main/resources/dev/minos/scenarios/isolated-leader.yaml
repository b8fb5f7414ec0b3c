name: isolated-leader
description: The leader is partitioned from its followers while clients still reach it, until one of its default reads is stale.
nodes: 3
# A follower starts an election between the two bounds; the old leader steps down after the upper one. In between, its
# default reads can be stale.
node-options: {election-timeout: 1s..3s}
workload:
  keys: 10
  # A client that was redirected to the old leader soon looks for the new one.
  timeout: 1s
  clients:
    # Each group has clients at every node, which stay with their node during faults.
    - count: 6
      rate: 70
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 3
      rate: 60
      mix: {leader-local-read: 1}
    - count: 3
      rate: 40
      mix: {strongest-read: 1, node-local-read: 1}
warm-up: 1s
# The leader is isolated repeatedly until a stale default read is seen, at most this long.
time: 60s
until: leader-local
schedule:
  - fault: isolate leader
    for: 3s
    # Only a new leader can acknowledge these writes.
    until: {writes: 100, within: 7s}
  - wait: 1s
    until: {writes: 50, within: 5s}
quiet: 1s
expect: {strongest: linearizable, leader-local: violation, node-local: any}
