name: isolated-follower
description: A follower is partitioned from the others while clients still reach it, until one of its local reads is stale.
nodes: 3
node-options: {election-timeout: 1s..3s}
workload:
  # Few keys, so that the follower falls behind on all of them at once.
  keys: 4
  timeout: 1s
  clients:
    - {count: 3, rate: 40, mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}}
    - {count: 3, rate: 20, mix: {leader-local-read: 1}}
    # These make no request that needs the leader, so they do not wait during the partition.
    - {count: 3, rate: 30, mix: {node-local-read: 1}}
load: 10%..100%
warm-up: 1s
time: 30s
until: node-local
schedule:
  - {fault: isolate follower, for: 2s, until: {writes: 40, within: 7s}}
  - {wait: 1s, until: {writes: 20, within: 5s}}
quiet: 0s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: violation}
