name: failing-disk
description: The leader's disk is full, then any node's fails now and then - who cannot write ends, and comes back. Needs FUSE and namespaces.
nodes: 5
# New files are needed often: within those that are there is room, however full the disk is.
node-options: {snapshot-every: 20, segment-bytes: 16384}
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
time: 16s
schedule:
  - fault: disk-full leader
    for: 6s
  - wait: 3s
    fault: disk-error one write 20%
    for: 4s
  - wait: 3s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
