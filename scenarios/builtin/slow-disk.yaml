name: slow-disk
description: Syncing the log to disk is slow, first on the leader and then on every node.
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
time: 14s
schedule:
  - fault: delay log-sync leader 100ms
    for: 3s
  - wait: 1s
    fault: delay log-sync all 50ms
    for: 3s
  - wait: 1s
    fault: block log-sync leader
    for: 3s
  - wait: 2s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
