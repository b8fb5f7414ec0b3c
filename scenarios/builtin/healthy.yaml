name: healthy
description: No faults; both default and consistent reads must be linearizable.
nodes: 3
workload:
  # A follower lags by milliseconds only: it takes few keys and many stale reads to see that in every run.
  keys: 8
  clients:
    # Each group has clients at every node, which stay with their node during faults.
    - count: 6
      rate: 40
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 3
      rate: 30
      mix: {leader-local-read: 2, strongest-read: 1}
    - count: 3
      rate: 60
      mix: {node-local-read: 1}
load: 15%..100%
warm-up: 1s
time: 6s
# A rare lost write needs a number of writes, however slow the machine is.
schedule:
  - {wait: 6s, until: {writes: 300, within: 15s}}
quiet: 0s
reach: 10 write
expect: {strongest: linearizable, leader-local: linearizable, node-local: any}
