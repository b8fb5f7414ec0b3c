name: killed-leader
description: The leader is paused and then killed, which leaves indeterminate writes.
nodes: 3
workload:
  keys: 3
  timeout: 1s
  clients:
    - {count: 6, rate: 12, mix: {write: 4, cas: 3, delete: 1, consistent-read: 5}}
warm-up: 2s
time: 10s
schedule:
  - {fault: pause leader, for: 3s}
  - {wait: 2s, fault: kill leader, for: 2s}
  - {wait: 1s}
quiet: 1s
expect: {consistent: linearizable}
