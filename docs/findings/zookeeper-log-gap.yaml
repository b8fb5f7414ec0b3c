name: zookeeper-log-gap
description: One of five servers is away while three leaders are cut off, one after the other.
nodes: 5
node-options:
  election-timeout: '250ms..500ms'
workload:
  keys: 500
  timeout: 328ms
  clients:
    - {count: 10, rate: 13, mix: {write: 1}}
    - {count: 5, rate: 2, mix: {quorum-read: 1}}
    - {count: 5, rate: 5, mix: {plain-read: 1}}
    - {count: 5, rate: 5, mix: {sync-read: 1}}
warm-up: 250ms
quiet: 250ms
stop-at-violation: [quorum]
plan:
  - '0s +12807ms isolate follower-1'
  - 'with 1437ms +1874ms on write within 7496ms: isolate it'
  - 'then 1437ms +1874ms on write within 7496ms: isolate it'
  - 'then 1437ms +1874ms on write within 7496ms: isolate it'
expect:
  quorum: linearizable
  sync: any
  plain: any
