name: kill-leader
description: The leader is killed (SIGKILL) and restarted from its disk.
nodes: 3
workload:
  keys: 30
  clients:
    # Each group has clients at every node, which stay with their node during faults.
    - count: 6
      rate: 60
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 3
      rate: 30
      mix: {leader-local-read: 1}
    - count: 3
      rate: 30
      mix: {strongest-read: 1, node-local-read: 1}
load: 10%..100%
warm-up: 1s
time: 6s
schedule:
  - fault: kill leader
    for: 3s
    reach: [failover, restart]
    until: {writes: 50, within: 7s}
  - wait: 1s
    until: {writes: 50, within: 5s}
  - fault: kill leader
    for: 1s
    reach: [failover, restart]
    until: {writes: 50, within: 7s}
  - wait: 1s
    until: {writes: 50, within: 5s}
quiet: 500ms
expect: {strongest: linearizable, leader-local: any, node-local: any}
