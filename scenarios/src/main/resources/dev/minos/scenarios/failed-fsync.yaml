name: failed-fsync
description: The leader's fsync fails, it starts again and reads what no disk has; later the power fails. Needs FUSE and namespaces.
nodes: 3
workload:
  keys: 10
  timeout: 1s
  clients:
    - {count: 3, rate: 20, mix: {write: 3, strongest-read: 1}}

warm-up: 2s
time: 12s
schedule:
  # Its followers have the entry, and commit it under another leader; the kernel keeps it in its cache, as if it were written.
  - {fault: disk-error leader fsync, for: 3s}
  # From when it is up again: it has to append behind that entry.
  - {wait: 6s, fault: unsync-drop all, for: 1s}
quiet: 2s
expect: {strongest: linearizable}
