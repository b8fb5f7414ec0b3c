name: resumed-watches
description: Watchers lose their node and resume at another one while writes continue.
nodes: 3
workload:
  kind: watch
  keys: 10
  timeout: 700ms
  clients:
    - {count: 3, rate: 40, mix: {write: 3, delete: 1}}
    - {count: 3, mix: {watch: 1}}
warm-up: 0s
time: 3s
schedule:
  - wait: 1s
    until: {writes: 50, within: 15s}
  - fault: kill follower
    for: 1s
    until: {writes: 50, within: 15s}
  - wait: 1s
    until: {writes: 50, within: 15s}
quiet: 0s
expect: {watch: kept}
