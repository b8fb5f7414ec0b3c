name: zookeeper-4925
description: A follower catches up, and is elected when the next leader is cut off.
nodes: 3
node-options:
  election-timeout: '250ms..500ms'
workload:
  keys: 200
  timeout: 328ms
  clients:
    - {count: 12, rate: 13, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {quorum-read: 1}}
warm-up: 250ms
quiet: 250ms
stop-at-violation: [quorum]
plan:
  - '0s +13141ms slow all>all 24ms'
  - '192ms +4574ms on write within 4574ms: isolate other-1'
  - 'instead 2108ms +4574ms isolate it'
  - 'instead 0s +4574ms on new-leader within 4574ms: isolate it'
  - 'with 0s +4574ms on new-leader within 4574ms: slow it>all 31ms'
  - 'instead 0s +1567ms on commit within 4574ms: isolate it'
expect:
  quorum: linearizable
