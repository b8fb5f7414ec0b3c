name: transfer
description: The leadership is handed from one node to the next, in the middle of everything.
nodes: 5
workload:
  keys: 30
  clients:
    # One of each at every node: clients go on talking to their node whatever happens to it.
    - count: 5
      rate: 100
      mix: {write: 6, cas: 2, delete: 1, consistent-read: 3}
    - count: 5
      rate: 60
      mix: {default-read: 1}
    - count: 5
      rate: 80
      mix: {consistent-read: 1, stale-read: 1}

warm-up: 2s
time: 16s
schedule:
  # So long that something must be served by the new leader.
  - fault: transfer followers
    for: 3s
  - wait: 500ms
    fault: transfer followers
    for: 3s
  - wait: 500ms
quiet: 1s
expect: {consistent: linearizable, default: any, stale: any}
