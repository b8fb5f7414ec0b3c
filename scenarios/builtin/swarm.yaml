name: swarm
description: A random subset of many faults, each with its own timing; every seed gives a different mix.
nodes: 5
workload:
  keys: 30
  timeout: 1s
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
time: 34s
schedule:
  - faults: [kill n4, kill n5, pause n1, pause n2, isolate n3, 'flaky n4 300ms 200ms', partition halves, slow all 50ms jitter 20ms]
    pattern: swarm
    rest: 3s
    hold: 6s
    for: 30s
  - wait: 4s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
