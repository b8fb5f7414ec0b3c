name: half-overwritten
description: A deposed leader helps to commit entries that replace a part of its tail; then its successor fails.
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
plan:
  # The first fault of a run begins late, which would spoil the timing of those below.
  - 0s +500ms slow all 1ms
  # The leader collects entries for two seconds. follower-1 has the longer log of the other two, and takes over.
  - 1s +3100ms cut first-leader>follower-2
  - 1400ms +2700ms cut first-leader>follower-1
  - 4s +4700ms cut follower-1>follower-2
  - 4700ms +4s kill follower-1
quiet: 1s
expect: {consistent: linearizable, stale: any}
