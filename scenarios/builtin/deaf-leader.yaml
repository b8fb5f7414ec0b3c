name: deaf-leader
description: The leader can send messages to the other nodes but receives none.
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
  - fault: cut all>leader
    for: 4s
    reach: failover
  - wait: 2s
    fault: cut all>leader
    # On a busy machine an election takes several seconds.
    for: 4s
    reach: failover
    until: {writes: 50, within: 7s}
  - wait: 2s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
