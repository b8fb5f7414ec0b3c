name: ratis-linearizable-read
description: The nodes use Ratis' own LINEARIZABLE reads, which an isolated leader keeps serving, so they become stale.
nodes: 5
node-options:
  consistent-reads: ratis
  # The old leader steps down after the upper bound; a follower starts an election near the lower one.
  election-timeout: 500ms..4s
  # Keeps the default reads out of Ratis' read path.
  leader-lease: 12s
workload:
  keys: 5
  # A client that was redirected to the old leader soon looks for the new one.
  timeout: 1s
  clients:
    # Few writes, all at the same time: after one read is confirmed at a commit index, Ratis serves all others at that
    # index without contacting a quorum.
    - count: 5
      rate: 1
      mix: {write: 1}
    - count: 10
      rate: 200
      mix: {strongest-read: 1}
    - count: 5
      rate: 100
      mix: {leader-local-read: 1}
warm-up: 2s
# The leader is isolated repeatedly until a stale consistent read is seen, at most this long.
time: 50s
until: strongest
schedule:
  - fault: isolate leader
    for: 5s
    reach: failover
  - wait: 2s
quiet: 1s
expect: {strongest: violation, leader-local: any}
