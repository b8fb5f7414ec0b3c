name: latecomer
description: All nodes are killed; two restart, accept writes and lose their leader; then the third returns.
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
  # The elections give every log entries of later terms.
  - 0s +1200ms pause leader
  - then 500ms +1200ms pause leader
  - then 500ms +300ms kill n2,n3
  - with 0s +4s kill n1
  - with 3500ms +3s kill leader
quiet: 1s
expect: {consistent: linearizable, stale: any}
