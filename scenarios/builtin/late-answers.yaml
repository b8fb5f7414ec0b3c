name: late-answers
description: The followers' responses reach the leader with a growing delay, then its messages are cut; old responses must not confirm a new read.
nodes: 3
# Longer than the delay. Otherwise the leader steps down before an old response could confirm a read.
node-options: {leader-lease: 15s}
workload:
  keys: 3
  # A client that was redirected to the old leader soon looks for the new one.
  timeout: 500ms
  clients:
    # Few writes: TCP limits the packets in flight, and a leader that gets no responses steps down.
    - {count: 3, rate: 5, mix: {write: 1}}
    - {count: 3, rate: 20, mix: {strongest-read: 1}}

warm-up: 1s
time: 18s
plan:
  # The delay grows gradually, so that the leader keeps receiving responses.
  - 0s +3s ramp followers>leader 5s over 6s
  # The followers elect a new leader while five seconds of their responses are still in flight to the old one.
  - 6500ms +5s cut leader>followers
quiet: 2s
reach: failover
expect: {strongest: linearizable}
