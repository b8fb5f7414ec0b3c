name: fresh-leader
description: A new leader does not know its predecessor's last commits, and its follower is too far behind to commit more.
nodes: 3
node-options: {election-timeout: 400ms..800ms}
workload:
  keys: 4
  timeout: 500ms
  clients:
    - {count: 6, rate: 10, mix: {write: 1}}
    - {count: 6, rate: 30, mix: {consistent-read: 5, stale-read: 1}}
warm-up: 1s
plan:
  # The first fault of a run begins late, which would spoil the timing of those below.
  - 0s +500ms slow all 1ms
  - 1s +1500ms kill follower-2
  - 1s +2s ramp first-leader>follower-1 300ms over 500ms
  - 2400ms +3s isolate first-leader
  - 2400ms +3s slow follower-2>follower-1 150ms
quiet: 1s
expect: {consistent: linearizable, stale: any}
