name: ring
description: Every node reaches a majority, but no two nodes reach the same majority.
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
time: 12s
schedule:
  - fault: partition ring
    for: 5s
  - wait: 1s
    fault: partition ring
    for: 4s
  - wait: 2s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
