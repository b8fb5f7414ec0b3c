name: slow-leader-disk
description: A leader is deposed while writes wait for its slow disk.
nodes: 3
node-options: {election-timeout: 500ms..800ms}
workload:
  keys: 300
  # Writers give up soon, so that a leader without a majority collects many entries.
  timeout: 200ms
  clients:
    - {count: 21, rate: 5, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {consistent-read: 1, stale-read: 1}}
warm-up: 1s
time: 6s
schedule:
  # When it resumes, it has accepted writes, and reads its successor's entries before it appends them.
  - {faults: [slow-fsync leader 150ms, pause leader], for: 1500ms}
  - {wait: 500ms}
quiet: 1s
expect: {consistent: linearizable, stale: any}
