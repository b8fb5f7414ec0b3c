name: transfers
description: Snapshot reads see a constant total, and scan reads do not.
nodes: 1
workload:
  kind: transfers
  balance: 50
  keys: 4
  clients:
    - {count: 2, rate: 200, mix: {transfer: 1}}
    - {count: 2, rate: 200, mix: {snapshot-read: 1, scan-read: 1}}
warm-up: 0s
time: 1500ms
quiet: 0s
expect: {snapshot: valid, scan: violation}
