name: ratis-linearizable-read
description: Nodes that use Ratis' own LINEARIZABLE reads; an isolated leader goes on serving them, so they become stale.
nodes: 5
node-options:
  consistent-reads: ratis
  # The deposed leader resigns after the upper bound; some follower stands for election near the lower one.
  election-timeout: 500ms..4s
workload:
  keys: 5
  # A client that was sent to the deposed leader shall soon look for the new one.
  timeout: 1s
  clients:
    # Few writes, all at the same moment: once one read has been confirmed at a commit index, Ratis answers all others at that index unasked.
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
# Isolated again and again until a stale consistent read is seen, at most this long.
time: 50s
until: strongest
schedule:
  - fault: isolate leader
    for: 5s
  - wait: 2s
quiet: 1s
expect: {strongest: violation, leader-local: any}
