name: uncommitted
description: Writes stay uncommitted in the leader's log while every node is read.
nodes: 3
node-options: {failpoints: 'true'}
workload:
  # Few writes for each key, so that a wrong value is read before it is overwritten.
  keys: 20
  timeout: 1s
  clients:
    - {count: 3, rate: 3, mix: {write: 1}}
    - {count: 6, rate: 100, mix: {consistent-read: 1}}
warm-up: 1s
time: 16s
schedule:
  # A commit takes much longer than a read, so many reads fall between the append and the commit.
  - fault: delay log-sync all 400ms
    for: 3s
    until: {writes: 10, within: 8s}
  # What the isolated leader appends is never committed. It serves reads again after the partition.
  - wait: 500ms
    fault: isolate leader
    for: 2s
    until: {writes: 2, within: 7s}
  - wait: 2s
quiet: 1s
expect: {consistent: linearizable}
