name: leader-power
description: The leader loses power, and returns with the follower that did not have its last entries.
nodes: 3
node-options: {election-timeout: 1s..1500ms}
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
  - 1s +2s kill follower-2
  - 2s +1s unsync-drop first-leader
  - 'with 700ms +1s until 10 writes within 12s: isolate follower-1'
quiet: 1s
expect: {consistent: linearizable, stale: any}
