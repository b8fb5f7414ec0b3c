name: laggard
description: A follower that has fallen behind campaigns; then another needs a snapshot.
nodes: 3
node-options: {election-timeout: 400ms..800ms, snapshot-every: '1'}
workload:
  keys: 12
  timeout: 1s
  clients:
    - {count: 3, rate: 2, mix: {write: 1, delete: 1}}
    - {count: 3, rate: 30, mix: {consistent-read: 3, stale-read: 1}}
warm-up: 1s
plan:
  - 0s +1200ms cut leader<>follower
  - then 500ms +1200ms cut leader<>follower
  - then 500ms +1200ms cut leader<>follower
  - then 500ms +1200ms cut leader<>follower
  - 'then 500ms +1500ms until 15 writes within 6s: kill follower'
quiet: 500ms
expect: {consistent: linearizable, stale: any}
