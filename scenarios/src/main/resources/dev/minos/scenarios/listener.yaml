name: listener
description: One node only listens - it holds the data and serves reads, but does not count - while the others are cut and killed.
nodes: 5
node-options: {listeners: n5}
workload:
  keys: 30
  clients:
    # One of each at every node: clients go on talking to their node whatever happens to it.
    - count: 5
      rate: 100
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 5
      rate: 60
      mix: {leader-local-read: 1}
    - count: 5
      rate: 80
      mix: {strongest-read: 1, node-local-read: 1}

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
  - wait: 3s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
