name: read-before-sync
description: The power fails at all nodes while syncs are slow; a value that a read has returned must not disappear.
nodes: 3
workload:
  keys: 4
  timeout: 2s
  clients:
    - {count: 2, rate: 20, mix: {write: 1}}
    # Readers of their own keep reading while the writers wait for their syncs.
    - {count: 3, rate: 100, mix: {strongest-read: 1}}
warm-up: 1s
time: 36s
# Three times, because a power failure shows nothing if it comes before a pending write has been read.
plan:
  - '1s +3s slow-fsync all 200ms'
  - '3s +2s unsync-drop all'
  - '13s +3s slow-fsync all 200ms'
  - '15s +2s unsync-drop all'
  - '25s +3s slow-fsync all 200ms'
  - '27s +2s unsync-drop all'
quiet: 1s
reach: restart
expect: {strongest: linearizable}
