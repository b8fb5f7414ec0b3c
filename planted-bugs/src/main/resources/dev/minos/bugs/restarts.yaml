name: restarts
description: All nodes are killed at once and restarted; no acknowledged write may be lost.
nodes: 3
workload:
  keys: 20
  clients:
    - count: 3
      rate: 100
      mix: {write: 6, cas: 2, delete: 1, consistent-read: 3}
    - count: 3
      rate: 150
      mix: {consistent-read: 1, stale-read: 1}
warm-up: 0s
time: 4s
schedule:
  - wait: 1s
    until: {writes: 100, within: 15s}
  - fault: kill all
    for: 1s
  - wait: 2s
    until: {writes: 50, within: 15s}
quiet: 1s
expect: {consistent: linearizable, stale: any}
