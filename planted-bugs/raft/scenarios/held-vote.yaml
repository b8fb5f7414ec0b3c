name: held-vote
description: A vote is held on its link while the other nodes commit more, and arrives many terms later.
nodes: 3
node-options: {election-timeout: 400ms..800ms}
workload:
  keys: 200
  timeout: 1s
  clients:
    - {count: 6, rate: 8, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 1s
plan:
  # The first fault of a run begins late, which would spoil the timing of those below.
  - 0s +500ms slow all 1ms
  # After its pause, follower-2 hears only from follower-1, whose log is longer, and votes for it.
  - 1s +2s pause follower-2
  - 1s +3500ms cut first-leader<>follower-2
  - 1s +6s cut follower-2>follower-1
  - 1700ms +6s cut first-leader<>follower-1
  - 4200ms +3500ms cut follower-1>follower-2
quiet: 2s
expect: {consistent: linearizable, stale: any}
