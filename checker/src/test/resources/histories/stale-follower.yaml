name: stale-follower
description: An isolated follower serves stale reads while the majority accepts writes.
nodes: 3
workload:
  keys: 2
  timeout: 1s
  clients:
    - {count: 3, rate: 12, mix: {write: 4, cas: 1, consistent-read: 3}}
    - {count: 3, rate: 12, mix: {stale-read: 1}}
warm-up: 2s
time: 5s
schedule:
  - {fault: isolate follower, for: 3s}
  - {wait: 1s}
quiet: 1s
expect: {consistent: linearizable, stale: violation}
