name: vote-storm
description: The followers stop receiving appends and all become candidates at once, while votes are delayed or lost.
nodes: 5
node-options: {failpoints: true}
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
time: 18s
schedule:
  - faults: [block appends followers, delay votes all 150ms]
    for: 4s
  - wait: 3s
    faults: [block appends followers, fail votes all times 20]
    for: 3s
  - wait: 4s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
