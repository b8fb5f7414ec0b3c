name: ratis-slow-repair
description: A leader is deposed with entries that no other node has, and then its successor is deposed too.
nodes: 3
node-options:
  election-timeout: '300ms..600ms'
workload:
  keys: 24
  timeout: 250ms
  clients:
    - {count: 6, rate: 13, mix: {delete: 3, write: 5}}
    - {count: 6, rate: 7, mix: {delete: 3, write: 5}}
    - {count: 6, rate: 5, mix: {write: 1}}
    - {count: 6, rate: 3, mix: {write: 1}}
    - {count: 3, rate: 23, mix: {consistent-read: 1}}
    - {count: 6, rate: 11, mix: {consistent-read: 1}}
    - {count: 3, rate: 23, mix: {follower-read: 1}}
warm-up: 250ms
quiet: 250ms
plan:
  - '616ms +1ms on leader within 9572ms: ramp all>it 1646ms over 2469ms'
  - 'with 2001ms +1646ms cut it>all'
  - 'then 0s +2539ms on leader within 9572ms: isolate it'
expect:
  consistent: any
  follower: linearizable
