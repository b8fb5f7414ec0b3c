name: snapshot-install-crash
description: A follower falls behind until it needs a snapshot, and crashes while installing it.
nodes: 5
node-options: {failpoints: true, snapshot-every: 40, segment-bytes: 16384}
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
plan:
  # Neither n2 nor n4 may lead while its appends are blocked. The blocks last for enough writes to compact the log, and
  # each crash rule for twice as many, since the leader may be slow to send the snapshot.
  - '0s +1s transfer n1'
  - 'then 0s +5s until 1500 writes within 40s: block appends n2'
  - 'with 0s +5s until 1500 writes within 40s: block elections n2'
  - 'with 1s +16s until 3000 writes within 80s: crash snapshot-chunks n2 after 1'
  - 'then 1s +1s transfer n1'
  - 'then 0s +5s until 1500 writes within 40s: block appends n4'
  - 'with 0s +5s until 1500 writes within 40s: block elections n4'
  - 'with 1s +16s until 3000 writes within 80s: crash snapshot-chunks n4 after 2'
quiet: 1s
reach: snapshot
expect: {strongest: linearizable, leader-local: any, node-local: any}
