name: isolated-leader
description: The lease is raised to 6 s, and the leader is partitioned from its followers while clients still reach it, until one of its default reads is stale.
nodes: 3
node-options:
  # Short, so that the random length of the election changes the availability by a few points only.
  election-timeout: 400ms..1s
  # The default lease ends before an election. This one outlasts it, also on a busy machine, so default reads are stale
  # from the new leader's first write until it ends.
  leader-lease: 6s
workload:
  keys: 10
  # A client that was redirected to the old leader soon looks for the new one.
  timeout: 500ms
  clients:
    # Each group has clients at every node, which stay with their node during faults.
    - count: 3
      rate: 60
      # No reads, which would hang: Ratis deposes a leader early if it gets no write for an election timeout.
      mix: {write: 6, cas: 2, delete: 1}
    - count: 3
      rate: 60
      mix: {strongest-read: 1, leader-local-read: 1, node-local-read: 1}
load: 10%..100%
warm-up: 2s
# The leader is isolated repeatedly until a stale default read is seen, at most this long.
time: 60s
until: leader-local
schedule:
  - fault: isolate leader
    for: 15s
    reach: failover
  - wait: 1s
    until: {writes: 50, within: 5s}
# Long enough to see whether service is sustained.
quiet: 2500ms
expect: {strongest: linearizable, leader-local: violation, node-local: any}
