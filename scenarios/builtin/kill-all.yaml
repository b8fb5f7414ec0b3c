name: kill-all
description: All nodes are killed at once and restarted; no acknowledged write may be lost.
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
time: 7s
schedule:
  - wait: 2s
    fault: kill all
    for: 1s
    reach: restart
  - wait: 4s
    until: {writes: 100, within: 8s}
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
