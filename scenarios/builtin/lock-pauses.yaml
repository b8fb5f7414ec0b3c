name: lock-pauses
description: Under pauses two clients hold one lock; fencing tokens must still protect the data.
nodes: 3
workload:
  kind: lock
  keys: 2
  ttl: 2s
  exclusion: true
  timeout: 700ms
  clients:
    # 'overstay' pauses for longer than the lease, as a client does in a garbage collection.
    - {count: 6, rate: 10, mix: {hold: 2, overstay: 1}}
    - {count: 3, rate: 20, mix: {strongest-read: 1}}
warm-up: 2s
time: 9s
schedule:
  - {fault: pause leader, for: 3s, reach: failover, until: {writes: 1, within: 10s}}
  - {wait: 3s, fault: pause one, for: 2s, reach: failover}
  - {wait: 1s}
quiet: 1s
expect: {strongest: linearizable, fencing: kept, exclusion: violation}
