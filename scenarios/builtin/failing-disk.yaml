name: failing-disk
description: The leader's disk fills up, then a random node's disk fails intermittently; a node that cannot write exits and is restarted. Needs FUSE and namespaces.
nodes: 5
# Forces frequent new files: existing files have preallocated space, even on a full disk.
node-options: {snapshot-every: 20, segment-bytes: 16384}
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
  - fault: disk-full leader
    for: 6s
    # Enough to fill a log segment, however slow the machine is.
    until: {writes: 500, within: 30s}
  - wait: 3s
    fault: disk-error one write 20%
    for: 4s
  - wait: 3s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
