name: rivals
description: Two followers that cannot reach each other lose their leader at the same time, and campaign in the same term.
nodes: 5
node-options: {failpoints: 'true', election-timeout: 500ms..505ms}
workload:
  keys: 10
  timeout: 1s
  clients:
    - count: 5
      rate: 30
      mix: {write: 6, delete: 1, consistent-read: 3}
    - count: 5
      rate: 30
      mix: {consistent-read: 1, stale-read: 1}
warm-up: 1s
time: 40s
schedule:
  # Voting for n5 restarts the election timers of all other nodes at the same moment.
  - fault: transfer n5
    for: 200ms
  - wait: 500ms
    until: {writes: 10, within: 5s}
  - faults:
      # Only n1 and n2 can become candidates.
      - block elections n3,n4
      # The voters' logs fall behind those of both candidates, so that they may vote for either.
      - cut n5<>n3 n5<>n4
      - cut n1<>n2
      # Both candidates request votes before either has a response, and before the voters learn of a new leader.
      - delay votes n3,n4 200ms
      - delay appends n3,n4 from n1,n2 200ms
      - isolate n5
    for: 3s
  - wait: 500ms
    until: {writes: 10, within: 5s}
quiet: 1s
expect: {consistent: linearizable, stale: any}
