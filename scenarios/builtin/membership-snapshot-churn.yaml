name: membership-snapshot-churn
description: Nodes leave and join while snapshots are taken frequently, so each joining node must install one.
nodes: 5
node-options: {snapshot-every: 100, segment-bytes: 16384}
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

warm-up: 2s
time: 24s
schedule:
  - fault: remove minority
    for: 2s
  - wait: 500ms
    faults: [purge leader, snapshot all]
    for: 500ms
  - wait: 500ms
    fault: replace one
    for: 500ms
  - wait: 500ms
    fault: transfer followers
    for: 500ms
  - wait: 1s
quiet: 1s
reach: snapshot
expect: {strongest: linearizable, leader-local: any, node-local: any}
