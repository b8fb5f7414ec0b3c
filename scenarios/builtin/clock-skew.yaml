name: clock-skew
description: Clocks jump, oscillate and drift. Needs libfaketime.
nodes: 5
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

load: 10%..100%
warm-up: 2s
time: 13s
schedule:
  - fault: clock leader +1h
    for: 2s
  - wait: 1s
    fault: clock one -5s
    for: 2s
  - wait: 1s
    fault: clock minority strobe 2s 20ms
    for: 2s
  - wait: 1s
    fault: clock all drift +30%
    for: 2s
  - wait: 1s
quiet: 1s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
