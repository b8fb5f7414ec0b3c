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
time: 38s
plan:
  # Neither n2 nor n4 may lead while its appends are blocked. The blocks last until even a slow machine compacts the log.
  - '0s +1s transfer n1'
  - '1s +15s block appends n2'
  - '1s +15s block elections n2'
  - '2s +16s crash snapshot-chunks n2 after 1'
  - '19s +1s transfer n1'
  - '20s +15s block appends n4'
  - '20s +15s block elections n4'
  - '21s +16s crash snapshot-chunks n4 after 2'
quiet: 1s
reach: snapshot
expect: {strongest: linearizable, leader-local: any, node-local: any}
