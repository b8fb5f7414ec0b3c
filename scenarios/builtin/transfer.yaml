name: transfer
description: Leadership is transferred from node to node under load.
nodes: 5
workload:
  keys: 30
  clients:
    # Each group has a client at every node, which stays with its node during faults.
    - count: 5
      rate: 100
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 5
      rate: 60
      mix: {leader-local-read: 1}
    - count: 5
      rate: 80
      mix: {strongest-read: 1, node-local-read: 1}

load: 10%..100%
warm-up: 1s
time: 15s
schedule:
  # Long enough that the new leader must serve requests.
  - fault: transfer followers
    for: 3s
  - wait: 500ms
    fault: transfer followers
    for: 3s
  - wait: 500ms
quiet: 1s
reach: failover
expect: {strongest: linearizable, leader-local: any, node-local: any}
