name: contended
description: Nothing is broken, but everybody writes, deletes and reads the same two keys as fast as they can.
nodes: 3
# Who hears nothing of a leader for a moment, on a busy machine, must not elect another one: the old one would answer
# default reads a little longer.
node-options: {election-timeout: 2s..4s}
workload:
  keys: 2
  clients:
    - {count: 6, mix: {write: 2, delete: 2, cas: 1, strongest-read: 1}}
    - {count: 6, mix: {strongest-read: 1, leader-local-read: 1}}

warm-up: 1s
time: 8s
quiet: 0s
expect: {strongest: linearizable, leader-local: linearizable}
