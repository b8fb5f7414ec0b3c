name: groups
description: Three Raft groups, each with its own leader, share the keys while nodes are isolated, killed and partitioned.
nodes: 5
node-options: {groups: 3}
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
time: 14s
schedule:
  # 'leader' is the leader of the first group; the other groups may have other leaders.
  - fault: isolate leader
    for: 3s
    reach: failover
  - wait: 1s
    fault: kill one
    for: 3s
    reach: [failover, restart]
  - wait: 1s
    fault: partition halves
    for: 3s
    reach: failover
  - wait: 2s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
