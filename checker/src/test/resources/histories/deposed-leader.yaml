name: deposed-leader
description: With Ratis' own LINEARIZABLE reads, an isolated leader serves stale consistent reads.
nodes: 3
node-options: {consistent-reads: ratis, election-timeout: 500ms..4s}
workload:
  keys: 1
  timeout: 1s
  clients:
    - {count: 3, rate: 1, mix: {write: 1}}
    - {count: 3, rate: 15, mix: {consistent-read: 1}}
warm-up: 2s
time: 50s
until: consistent
schedule:
  - {fault: isolate leader, for: 5s}
  - {wait: 2s}
quiet: 1s
expect: {consistent: violation}
