name: failed-fsync
description: The leader's fsync fails, it restarts and reads data that never reached the disk, then the power fails. Needs FUSE and namespaces.
nodes: 3
workload:
  keys: 10
  timeout: 1s
  clients:
    - {count: 3, rate: 20, mix: {write: 3, strongest-read: 1}}

warm-up: 2s
time: 12s
schedule:
  # The followers commit the entry under a new leader. The old leader's page cache holds it as if it were written.
  - {fault: disk-error leader fsync, for: 3s}
  # Wait until it has restarted and appended after that entry.
  - {wait: 6s, fault: unsync-drop all, for: 1s, reach: restart}
quiet: 2s
expect: {strongest: linearizable}
