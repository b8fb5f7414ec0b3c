name: contended
description: No faults; clients write, delete and read two keys as fast as they can, and race to compare-and-set a third.
nodes: 3
# Long enough that a busy machine causes no election, after which another store's old leader could serve a stale read.
node-options: {election-timeout: 2s..4s}
workload:
  keys: 2
  clients:
    - {count: 6, mix: {write: 2, delete: 2, cas: 1, strongest-read: 1}}
    - {count: 6, mix: {strongest-read: 1, leader-local-read: 1}}
    # Two at each node, so that they also race where only the leader accepts writes.
    - {count: 6, mix: {racing-cas: 1}}

warm-up: 1s
time: 8s
quiet: 0s
reach: 50 cas-race
expect: {strongest: linearizable, leader-local: linearizable}
