name: jgroups-raft-empty-snapshot
description: The only node loses power three times, after enough writes for a snapshot.
nodes: 1
workload:
  keys: 200
  timeout: 10s
  clients:
    - {count: 6, rate: 34, mix: {consistent-read: 3, write: 5}}
    - {count: 1, rate: 10, mix: {write: 1}}
    - {count: 6, rate: 34, mix: {consistent-read: 1}}
    - {count: 9, rate: 37, mix: {delete: 1, write: 3}}
warm-up: 1s
quiet: 1s
plan:
  - '0s +3281ms slow-fsync all 38ms'
  - 'with 2881ms +61ms unsync-drop first-leader'
  - 'then 0s +3281ms slow-fsync all 41ms'
  - 'with 2881ms +136ms unsync-drop first-leader'
  - 'then 0s +3281ms slow-fsync all 52ms'
  - 'with 2881ms +164ms unsync-drop first-leader'
expect:
  consistent: linearizable
