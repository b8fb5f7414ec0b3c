name: snapshots
description: Two of five nodes are down while the others take snapshots and drop their log, so that they must be sent one.
nodes: 5
# Snapshots so often, and log files so small, that the log which a killed node lacks is dropped.
node-options: {snapshot-every: 20, segment-bytes: 16384}
# Without it nobody was sent a snapshot.
evidence: snapshot installed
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
time: 18s
plan:
  - 1s +9s kill n4,n5
  # A new leader begins a new file, and only whole files are dropped: however slow the machine is, one is.
  - 3s +1s transfer n1
  - 6s +1s transfer n2
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
