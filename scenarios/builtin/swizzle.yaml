name: swizzle
description: Links are cut one by one, then healed one by one in a different order.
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
  - faults: ['cut n1<>n2', 'cut n2<>n3', 'cut n3<>n4', 'cut n4<>n5', 'cut n5<>n1', 'cut n1<>n3']
    pattern: swizzle
    rest: 1s
    hold: 2s
    for: 14500ms
  - wait: 1500ms
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
