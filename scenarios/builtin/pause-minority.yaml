name: pause-minority
description: The largest minority of the nodes is paused (SIGSTOP), then resumed.
nodes: 5
workload:
  keys: 30
  # Shorter than any fault here, so that no client waits through a whole fault.
  timeout: 1s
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

load: 10%..100%
warm-up: 1s
time: 11s
schedule:
  - fault: pause minority
    for: 3s
    reach: failover
  - wait: 2s
    fault: pause minority
    for: 3s
    reach: failover
  - wait: 2s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
