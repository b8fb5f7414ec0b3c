name: leader-minority
description: The leader is partitioned into the largest possible minority.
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
time: 12s
schedule:
  - fault: partition leader-minority
    for: 4s
    reach: failover
  - wait: 2s
    fault: partition leader-minority
    # On a busy machine an election takes several seconds.
    for: 4s
    reach: failover
    until: {writes: 50, within: 7s}
  - wait: 2s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
