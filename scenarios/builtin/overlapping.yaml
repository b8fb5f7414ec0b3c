name: overlapping
description: Overlapping faults. A node is paused while the leader is isolated, and another is killed during a partition.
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
time: 14s
plan:
  - '1s +5s pause n1'
  - '3s +4s isolate leader'
  - '8s +3s kill one'
  - '9s +3s partition halves'
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
