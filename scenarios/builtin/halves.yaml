name: halves
description: The network is partitioned into a majority and a minority.
nodes: 3
workload:
  keys: 30
  # Shorter than any fault here, so that no client waits through a whole fault.
  timeout: 1s
  clients:
    # Each group has clients at every node, which stay with their node during faults.
    - count: 6
      rate: 70
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 3
      rate: 40
      mix: {leader-local-read: 1}
    - count: 3
      rate: 40
      mix: {strongest-read: 1, node-local-read: 1}
load: 10%..100%
warm-up: 1s
time: 7s
schedule:
  - fault: partition halves
    for: 3s
    reach: failover
    until: {writes: 50, within: 7s}
  - wait: 1s
    until: {writes: 50, within: 5s}
  - fault: partition halves
    for: 2s
    reach: failover
    until: {writes: 50, within: 7s}
  - wait: 1s
    until: {writes: 50, within: 5s}
quiet: 500ms
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
