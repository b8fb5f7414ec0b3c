name: unsync-drop-all
description: The power of all nodes fails at once; what was acknowledged must be on their disks. Needs FUSE and namespaces.
nodes: 5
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
time: 12s
plan:
  # Slow fsyncs first: the more of them are under way, the more there is to lose.
  - '2s +4s slow-fsync all 50ms'
  - '5s +1s unsync-drop all'
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
