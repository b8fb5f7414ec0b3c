name: left-behind
description: A node that is far behind is the only candidate.
nodes: 3
node-options: {failpoints: 'true'}
workload:
  keys: 20
  clients:
    - count: 3
      rate: 100
      mix: {write: 6, cas: 2, delete: 1, consistent-read: 3}
    - count: 3
      rate: 150
      mix: {consistent-read: 1, stale-read: 1}
warm-up: 1s
time: 18s
plan:
  # On a busy machine, a node that was killed would start too late for the election.
  - '1s +6s isolate n3'
  # The leader of the other two has stepped down when n3 returns, and neither can be elected.
  - '4s +11s block elections n1,n2'
  - '5s +3s cut n1<>n2'
quiet: 1s
expect: {consistent: linearizable, stale: any}
