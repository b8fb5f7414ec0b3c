name: watch
description: Watches that resume at other nodes, across leader changes and snapshots, must deliver every change once and in order.
nodes: 5
# A killed node finds the log compacted and installs a snapshot; its watchers must still resume.
node-options: {snapshot-every: 200}
workload:
  kind: watch
  keys: 10
  timeout: 700ms
  clients:
    - {count: 5, rate: 40, mix: {write: 3, delete: 1}}
    - {count: 5, mix: {watch: 1}}
load: 10%..100%
warm-up: 2s
time: 17s
schedule:
  - {fault: kill leader, for: 2s, reach: [failover, restart]}
  - {wait: 2s, fault: isolate leader, for: 3s, reach: failover, until: {writes: 10, within: 10s}}
  - {wait: 2s, fault: transfer followers, for: 1s}
  - {wait: 1s, fault: pause minority, for: 3s, reach: failover}
  - {wait: 1s, fault: snapshot all, for: 1s}
  - {wait: 1s}
quiet: 1s
expect: {watch: kept}
