name: groups
description: Three Raft groups share the keys, each with a leader of its own, while nodes are cut off, killed and cut again.
nodes: 5
node-options: {groups: 3}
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
time: 14s
schedule:
  # 'leader' is that of the first group; the others lead elsewhere, or not.
  - fault: isolate leader
    for: 3s
  - wait: 1s
    fault: kill one
    for: 3s
  - wait: 1s
    fault: partition halves
    for: 3s
  - wait: 2s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
