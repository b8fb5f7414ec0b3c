name: blocked-appends
description: Followers are sent no log entries, one at a time and then as many as the cluster can do without.
nodes: 5
node-options: {failpoints: true}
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
expect: {strongest: linearizable, leader-local: any, node-local: any}
