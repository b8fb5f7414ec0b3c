name: zookeeper-2872
description: A follower loses power soon after it has caught up by a snapshot.
nodes: 3
workload:
  keys: 200
  timeout: 500ms
  clients:
    - {count: 12, rate: 25, mix: {write: 1}}
    - {count: 3, rate: 10, mix: {quorum-read: 1}}
warm-up: 1s
writeback: true
quiet: 500ms
plan:
  - '0s +2s until 700 writes within 20s: isolate follower-1'
  - 'with 0s +100ms on snapshot received after 1s within 30s: unsync-drop it'
expect: {quorum: linearizable}
