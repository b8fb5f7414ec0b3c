name: one-holder
description: A lock has one holder under pauses, partitions and kills, as long as no client outstays its session.
nodes: 3
node-options: {election-timeout: 1s..2s}
workload:
  kind: lock
  keys: 6
  # Clients work for a fraction of this. Their sessions last 10 s.
  ttl: 500ms
  exclusion: true
  timeout: 700ms
  clients:
    - {count: 9, rate: 10, mix: {hold: 1}}
    - {count: 3, rate: 20, mix: {strongest-read: 1}}
warm-up: 2s
time: 17s
schedule:
  - {fault: pause leader, for: 4s}
  - {wait: 2s, fault: isolate leader, for: 3s, until: {writes: 10, within: 15s}}
  - {wait: 2s, fault: kill leader, for: 2s}
  - {wait: 4s}
quiet: 1s
expect: {strongest: linearizable, fencing: kept, exclusion: kept}
