name: nats-stuck-replica
description: An isolated leader logs writes that it cannot commit, and returns when its successor has a longer log.
nodes: 3
plan:
  - '0s +18s until 500 writes within 40s: isolate first-leader'
  # The restart ends the TCP connections, which would otherwise deliver the new leader's entries in order after the partition.
  - 'with 0s +1ms kill follower-1,follower-2'
# Further writes could speed up the repair.
quiet: 250ms
recover-within: 30s
expect: {leader: any, direct: any}
# Eight writers stay with the old leader, and each adds an entry to its log once per timeout.
workload:
  keys: 24
  timeout: 1s
  clients:
    - {count: 24, rate: 8, mix: {write: 1}}
    - {count: 3, rate: 5, mix: {leader-read: 1}}
    - {count: 3, rate: 5, mix: {direct-read: 1}}
