name: soak
description: Many kinds of faults in sequence, until stopped (Ctrl-C, or --time 8h); checked during the run.
nodes: 5
node-options: {snapshot-every: 5000}
workload:
  keys: 30
  clients:
    - count: 5
      rate: 30
      mix: {write: 6, cas: 2, delete: 1, strongest-read: 3}
    - count: 5
      rate: 30
      mix: {strongest-read: 2, leader-local-read: 1, node-local-read: 1}
warm-up: 5s
endless: true
schedule:
  - {fault: isolate leader, for: 5s}
  - {wait: 10s, fault: kill one, for: 5s}
  - {wait: 10s, fault: partition halves, for: 10s}
  - {wait: 10s, fault: pause leader, for: 5s}
  - {wait: 10s, fault: slow all 50ms jitter 50ms, for: 10s}
  - {wait: 10s, fault: kill leader, for: 5s}
  - {wait: 10s, fault: partition ring, for: 10s}
  - {wait: 10s, fault: transfer followers, for: 1s}
  - {wait: 10s, fault: pause majority, for: 4s}
  - {wait: 10s, fault: cut leader>all, for: 5s}
  - {wait: 10s, fault: kill all, for: 1s}
  - {wait: 20s}
quiet: 5s
reach: recovery
expect: {strongest: linearizable, leader-local: any, node-local: any}
