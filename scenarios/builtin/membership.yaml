name: membership
description: Nodes leave the cluster and rejoin with empty disks; the leader is also replaced.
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
warm-up: 2s
time: 16s
schedule:
  - fault: remove one
    for: 3s
  - wait: 1s
    fault: replace leader
    for: 1s
  - wait: 1s
    fault: remove leader
    for: 3s
  - wait: 2s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
