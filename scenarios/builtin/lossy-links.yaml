name: lossy-links
description: One packet in twenty between nodes is lost, duplicated, reordered or corrupted. Needs network namespaces.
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
time: 10s
schedule:
  - fault: lose all 5%
    for: 2s
  - wait: 1s
    faults: [duplicate all 5%, reorder all 5%]
    for: 2s
  - wait: 1s
    faults: [corrupt all 5%, slow all 20ms jitter 10ms]
    for: 2s
  - wait: 1s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
