name: rolling-upgrade
description: One node after the other is restarted as another build of the program; needs --upgrade-to.
nodes: 5
# What a node is started from when it is started again: another build of Minos, or another program of a described system.
node-options: {upgrade-to: ''}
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
time: 25s
schedule:
  - wait: 1s
    fault: roll all
    for: 1s
  - wait: 3s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
