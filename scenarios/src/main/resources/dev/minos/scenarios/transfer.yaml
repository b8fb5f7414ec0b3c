name: transfer
description: The leadership is handed from one node to the next, in the middle of everything.
nodes: 5
workload:
  keys: 30
  clients:
    # One of each at every node: clients go on talking to their node whatever happens to it.
    - count: 5
      rate: 100
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 5
      rate: 60
      mix: {leader-local-read: 1}
    - count: 5
      rate: 80
      mix: {strongest-read: 1, node-local-read: 1}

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
expect: {strongest: linearizable, leader-local: any, node-local: any}
