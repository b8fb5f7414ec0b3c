name: compose-faults
description: Each way in which Minos breaks containers, for .ci/compose.
nodes: 3
workload:
  keys: 5
  timeout: 500ms
  clients:
    - {count: 3, rate: 30, mix: {write: 1}}
    - {count: 3, rate: 30, mix: {strongest-read: 1, node-local-read: 1}}
warm-up: 1s
plan:
  - 0s +8s isolate leader
  - 9s +1s cut n1>n2
  # A restarted etcd serves nothing while it is isolated, so the stale reads need an isolation without a kill.
  - 11s +3s isolate n1
  - 12s +500ms kill n1
  - 17s +500ms wipe n3
quiet: 1s
expect: {strongest: linearizable, node-local: any}
