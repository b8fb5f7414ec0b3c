name: pause-minority
description: As many nodes are stopped (SIGSTOP) as the cluster can do without, then continued.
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
  - fault: pause minority
    for: 3s
  - wait: 2s
    fault: pause minority
    for: 3s
  - wait: 2s
quiet: 1s
expect: {strongest: linearizable, leader-local: any, node-local: any}
