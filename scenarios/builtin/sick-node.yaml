name: sick-node
description: The leader's disk is slow, then it hangs, then the leader lacks CPU time; the other two nodes must go on. Needs FUSE and namespaces.
nodes: 3
node-options: {election-timeout: 350ms..700ms}
workload:
  keys: 6
  timeout: 1s
  clients:
    - {count: 6, rate: 40, mix: {write: 6, cas: 2, strongest-read: 3}}
warm-up: 3s
# Because the bound is stated, it also holds while a node is slow.
recover-within: 5s
plan:
  # Each of these two lasts one fsync longer, which verifies it.
  - '0s +9s slow-fsync leader 3s'
  - '18s +2s slow-fsync leader 12s'
  - '48s +10s cpu leader 5%'
reach: recovery
quiet: 3s
expect: {strongest: linearizable}
