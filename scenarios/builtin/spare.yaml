name: spare
description: A spare node is added while the leader is isolated, then leaves and rejoins.
nodes: 4
node-options: {spares: 1, snapshot-every: 300}
workload:
  keys: 30
  clients:
    # Each group has a client at every node. The spare node rejects its clients until it has joined.
    - count: 4
      rate: 100
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 4
      rate: 60
      mix: {leader-local-read: 1}
    - count: 4
      rate: 80
      mix: {strongest-read: 1, node-local-read: 1}

load: 10%..100%
warm-up: 2s
time: 20s
schedule:
  # Longer than the time left after one round, because a member cannot be added twice.
  - faults: [add n4, isolate leader]
    for: 6s
  - wait: 1s
    fault: remove n4
    for: 3s
  - wait: 2s
    fault: kill leader
    for: 2s
    reach: [failover, restart]
  - wait: 2s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
