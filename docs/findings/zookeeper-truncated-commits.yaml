name: zookeeper-truncated-commits
seed: 506
description: 'Random faults, clients and settings.'
generated: true
nodes: 3
workload:
  kind: pages
  limit: '15'
  keys: 40
  timeout: 1s
  clients:
    - {count: 5, rate: 60, mix: {delete: 1, write: 2}}
    - {count: 5, rate: 40, mix: {consistent-read: 1}}
    - {count: 5, rate: 40, mix: {default-read: 1, stale-read: 1}}
warm-up: 2s
time: 26s
quiet: 2s
recover-within: 25s
plan:
  - '768ms +776500us slow all 50ms jitter 50ms'
  - '1507ms +3923500us partition bridge'
  - '3118500us +1065500us slow all 50ms jitter 50ms'
  - '3284ms +1482500us kill leader'
  - '4909ms +1293500us slow all 50ms jitter 50ms'
  - '5327500us +1080500us kill leader'
  - '5641500us +3582500us partition bridge'
  - '6924500us +1305500us slow all 50ms jitter 50ms'
  - '9285ms +1239500us kill leader'
  - '9514ms +440500us slow all 50ms jitter 50ms'
  - '11881500us +616500us slow all 50ms jitter 50ms'
  - '13294ms +1200500us slow all 50ms jitter 50ms'
  - '13725500us +1099500us kill leader'
  - '16695500us +1303500us slow all 50ms jitter 50ms'
  - '17100ms +2846500us partition bridge'
  - '18223ms +1468500us kill leader'
  - '20285ms +718500us slow all 50ms jitter 50ms'
  - '20291500us +1054500us kill leader'
  - '21409500us +931500us slow all 50ms jitter 50ms'
  - '21787ms +1471500us kill leader'
  - '24233500us +766500us kill leader'
expect:
  consistent: kept
  default: any
  stale: any
  page: kept
