name: pause-majority
description: More nodes are stopped (SIGSTOP) than the cluster can do without; nothing goes until they are continued.
nodes: 5
workload:
  keys: 30
  # Shorter than any fault here, or every client might wait all through it, and nothing would be asked meanwhile.
  timeout: 1s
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
time: 11s
schedule:
  - fault: pause majority
    for: 3s
  - wait: 3s
    fault: pause majority
    for: 2s
  - wait: 2s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
