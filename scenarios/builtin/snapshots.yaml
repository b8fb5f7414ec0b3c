name: snapshots
description: Two of five nodes are down while the others take snapshots and compact their logs, so the two must install a snapshot.
nodes: 5
# Frequent snapshots and small log segments, so that the entries a killed node lacks are compacted.
node-options: {snapshot-every: 20, segment-bytes: 16384}
# The run is inconclusive unless a node installed a snapshot.
evidence: snapshot installed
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
plan:
  - 1s +9s kill n4,n5
  # A new leader starts a new segment, and only whole segments are dropped. This ensures one is, even on a slow machine.
  - 3s +1s transfer n1
  - 6s +1s transfer n2
quiet: 1s
reach: [restart, snapshot]
expect: {strongest: linearizable, leader-local: any, node-local: any}
