name: torn-write
description: The leader, then a random node, loses power during an fsync, which leaves half a page on disk. Needs FUSE and namespaces.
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
time: 8s
schedule:
  - fault: torn-write leader raft/**
    for: 2s
    reach: [failover, restart]
  - wait: 2s
    fault: torn-write one raft/**
    for: 2s
    reach: [failover, restart]
  - wait: 2s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
