name: follower-power
description: Both followers lose power, and return without their leader.
nodes: 3
node-options: {election-timeout: 400ms..800ms, snapshot-every: '60'}
workload:
  keys: 200
  timeout: 1s
  clients:
    - {count: 6, rate: 8, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 2s
plan:
  # The first fault of a run begins late, which would spoil the timing of those below.
  - 0s +500ms slow all 1ms
  - 1s +1s unsync-drop followers
  - 'with 700ms +1s until 10 writes within 10s: isolate first-leader'
quiet: 1s
expect: {consistent: linearizable, stale: any}
