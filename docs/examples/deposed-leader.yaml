# The failure of docs/guides/read-a-result.md.
name: deposed-leader
description: Consistent reads must stay linearizable while the leader is cut off and replaced.
nodes: 3
node-options:
  # The read path of Apache Ratis 3.3.0, which has a bug, in place of the nodes' own.
  consistent-reads: ratis
  # An isolated leader serves until its lease ends. A follower can start an election long before that.
  election-timeout: 500ms..4s
  leader-lease: 6s
workload:
  keys: 2
  timeout: 1s
  clients:
    - {count: 3, rate: 1, mix: {write: 1}}
    - {count: 3, rate: 40, mix: {consistent-read: 1}}
# The leader is isolated again and again, until a consistent read has been stale or the time is over.
time: 90s
until: consistent
schedule:
  - {fault: isolate leader, for: 10s, reach: failover}
  - {wait: 2s}
expect: {consistent: linearizable}
