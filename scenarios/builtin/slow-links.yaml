name: slow-links
description: Every message between nodes is delayed by about 100 ms.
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
time: 8s
schedule:
  - wait: 1s
    fault: slow all 100ms jitter 20ms
    for: 5s
  - wait: 2s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
