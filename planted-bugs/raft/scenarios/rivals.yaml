name: rivals
description: Two candidates of one term cannot reach each other; their only voter hears from the winner, and restarts.
nodes: 3
node-options: {election-timeout: 4s..4300ms}
workload:
  keys: 4
  timeout: 500ms
  clients:
    - {count: 6, rate: 10, mix: {write: 1}}
    - {count: 6, rate: 30, mix: {consistent-read: 5, stale-read: 1}}
warm-up: 1s
time: 14s
plan:
  # The first fault of a run begins late, which would spoil the timing of those below.
  - 0s +500ms slow all 1ms
  # The voter falls behind, so that it may vote for either, and starts last, so that it does not campaign.
  - 1s +2500ms kill follower-2
  - 1500ms +500ms kill first-leader,follower-1
  - 1500ms +12s cut first-leader<>follower-1
  - 1500ms +12s slow follower-2>all 600ms
  - '4s +0s on log voted for after 750ms within 9s: kill it'
quiet: 2s
expect: {consistent: linearizable, stale: any}
