name: many-faults
description: Five faults in sequence, of which a bug needs only some.
nodes: 3
# The old leader steps down after the upper bound; a follower starts an election near the lower one.
node-options: {election-timeout: 500ms..3s}
workload:
  keys: 5
  timeout: 1s
  clients:
    - count: 3
      rate: 100
      mix: {write: 6, cas: 2, delete: 1}
    - count: 6
      rate: 150
      mix: {consistent-read: 1}
    - count: 3
      rate: 50
      mix: {stale-read: 1}
warm-up: 1s
time: 16s
plan:
  - '1s +1s pause n2'
  - '3s +1s kill n3'
  - '6s +1s pause one'
  - '8s +4s isolate leader'
  - '13s +1s pause leader'
quiet: 1s
expect: {consistent: linearizable, stale: any}
