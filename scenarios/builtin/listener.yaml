name: listener
description: One node is a learner (listener), which holds the data and serves reads but does not vote, while nodes are partitioned and killed.
nodes: 5
node-options: {listeners: n5}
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
time: 15s
schedule:
  - fault: partition n1,n2 | n3,n4,n5
    for: 3s
  - wait: 1s
    fault: isolate n5
    for: 3s
  - wait: 1s
    fault: kill leader
    for: 3s
    reach: [failover, restart]
  - wait: 3s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
