name: blocked-appends
description: Followers receive no log entries, first one at a time and then a whole minority.
nodes: 5
node-options: {failpoints: true}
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

warm-up: 2s
time: 16s
schedule:
  - fault: block appends follower
    for: 3s
  - wait: 1s
    fault: fail appends follower
    for: 2s
  - wait: 1s
    fault: delay appends followers 150ms
    for: 3s
  - wait: 1s
    fault: block appends minority
    for: 3s
  - wait: 2s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
