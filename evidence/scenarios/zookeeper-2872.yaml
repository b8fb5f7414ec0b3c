name: zookeeper-2872
description: A follower loses power soon after it has caught up by a snapshot.
nodes: 3
# At a higher rate, the follower misses 500 transactions during its restart, and another snapshot repairs it.
workload:
  keys: 300
  timeout: 500ms
  clients:
    - {count: 6, rate: 5, mix: {write: 1}}
    - {count: 3, rate: 2, mix: {quorum-read: 1}}
warm-up: 1s
writeback: true
quiet: 3s
plan:
  - '0s +2s until 400 writes within 40s: isolate follower-1'
  - 'with 0s +100ms on snapshot received after 1s within 50s: unsync-drop it'
expect: {quorum: linearizable}
