name: figure-8
description: Figure 8 of the Raft paper, in which old entries reach a majority and are overwritten all the same.
nodes: 3
node-options: {election-timeout: 2s..2300ms}
workload:
  keys: 300
  # Writers give up soon, so that a leader without a majority collects many entries.
  timeout: 200ms
  clients:
    - {count: 21, rate: 5, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1, stale-read: 1}}
warm-up: 1s
time: 13s
plan:
  # The first fault of a run begins late, which would spoil the timing of those below.
  - 0s +500ms slow all 1ms
  # The leader collects entries for two seconds. follower-1 has the longer log of the other two, and takes over.
  - 1s +3100ms cut first-leader>follower-2
  - 1400ms +11s cut first-leader<>follower-1
  # follower-1 wins, but its first entry reaches no other node.
  - 1s +4s slow follower-2>follower-1 300ms
  - '1s +4s on log voted for within 6s: cut follower-1>follower-2'
  # The first leader wins again, and is cut off before follower-2 has an entry of that term.
  - 4100ms +5s slow follower-2>first-leader 300ms
  - '5s +5s on log became leader after 1800ms within 7s: isolate first-leader'
quiet: 1s
expect: {consistent: linearizable, stale: any}
