name: disk-error
description: Some fsyncs of the leader fail.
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
  - 0s +1500ms disk-error leader fsync 30%
quiet: 1s
expect: {consistent: linearizable, stale: any}
