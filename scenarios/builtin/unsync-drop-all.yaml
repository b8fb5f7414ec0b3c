name: unsync-drop-all
description: All nodes lose power at once; every acknowledged write must be on their disks. Needs FUSE and namespaces.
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

warm-up: 2s
time: 12s
plan:
  # Slow fsyncs first, so that more data is unsynced when the power fails.
  - '2s +4s slow-fsync all 50ms'
  - '5s +1s unsync-drop all'
quiet: 1s
reach: restart
expect: {strongest: linearizable, leader-local: any, node-local: any}
