name: lock-clocks
description: Expiring locks while wall clocks jump; no lock may end before its time. Needs libfaketime.
nodes: 3
workload:
  kind: lock
  keys: 2
  ttl: 1s
  timeout: 700ms
  clients:
    - {count: 6, rate: 20, mix: {hold: 1, overstay: 1}}
    - {count: 3, rate: 30, mix: {strongest-read: 1}}
warm-up: 1s
time: 10s
schedule:
  - {wait: 1s, fault: clock leader +1h, for: 2s}
  - {wait: 1s, fault: clock all strobe 10s 400ms, for: 3s}
  - {wait: 1s, fault: clock all drift +100%, for: 2s}
quiet: 1s
reach: recovery
expect: {strongest: linearizable, fencing: kept}
