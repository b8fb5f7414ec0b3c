name: late-replies
description: Replies reach the leader ever later; then it is cut off while two seconds of them are on their way.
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
  - 0s +3s ramp followers>leader 2s over 3s
  - 3500ms +2500ms cut leader>followers
quiet: 1s
expect: {consistent: linearizable, stale: any}
