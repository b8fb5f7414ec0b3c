# The suites. Every scenario name is a file in this directory. Consecutive scenarios with the same
# nodes and node options can share a cluster, so the order decides how long a suite takes.
suites:
  - name: quick
    description: A first look in a minute and a half. Five scenarios, with three read modes checked side by side.
    scenarios: [healthy, paused-leader, kill-leader, halves, isolated-leader]
  - name: standard
    description: For CI, about 15 minutes. Partitions, kills, pauses, restarts, membership, snapshots, disk, link and overlapping faults, six more workloads, and transactions.
    scenarios:
      # On one cluster of three nodes.
      - healthy
      - paused-leader
      - kill-leader
      - halves
      - stale-transactions
      - list-append
      - rw-register
      - bank
      # On one cluster of five nodes.
      - leader-minority
      - bridge
      - ring
      - mute-leader
      - deaf-leader
      - slow-links
      - pause-minority
      - pause-majority
      - transfer
      - overlapping
      - counter
      - lock
      - pages
      - kill-minority
      - kill-all
      - rolling-restart
      # Each on a cluster of its own.
      - isolated-leader
      - contended
      - latecomer
      - membership
      - snapshots
      - groups
      - slow-disk
      - unsync-drop
      - torn-write
      - failing-disk
      - lossy-links
      - set
      - watch
      - retries
  - name: workloads
    description: Counters, sets, locks, watches and range scans under faults.
    scenarios: [counter, set, lock, watch, pages, lock-clocks]
  - name: transactions
    description: Transactions under partitions and kills, checked against isolation levels.
    scenarios: [list-append, rw-register, bank, stale-transactions]
  - name: sql
    description: Every isolation level of a database side by side, without faults and under pauses and kills.
    scenarios: [isolation, write-skew, transaction-crashes]
  - name: every-workload
    description: Each workload once, and membership changes; for a store that has all the requests, such as etcd.
    scenarios: [counter, set, lock, lock-pauses, watch, pages, membership, list-append, rw-register, bank]
  - name: logs
    description: Append-only logs under a partition and a kill; for a store that has them, such as Kafka or NATS.
    scenarios: [log]
  - name: raft
    description: Raft-specific faults (leadership, membership, snapshots, individual message types) on Minos' own nodes.
    scenarios:
      - transfer
      - membership
      - spare
      - membership-snapshot-churn
      - replaced-disk
      - listener
      - snapshot-install-crash
      - blocked-appends
      - vote-storm
      - late-answers
      - slow-disk
      - hung-leader-disk
      - hung-follower-disk
  - name: findings
    description: Bugs that Minos found in other software; each scenario expects its violation.
    scenarios: [ratis-linearizable-read]
  - name: replicas
    description: Reads at a replica that has fallen behind.
    scenarios: [isolated-follower]
  - name: machine
    description: Power loss, clock skew and packet faults, which need support from the machine; see 'minos list faults'.
    scenarios: [unsync-drop, unsync-drop-all, read-before-sync, torn-write, failing-disk, failed-fsync, clock-skew, lossy-links]
  - name: sick
    description: One node has a slow or hung disk, or a slow processor; for a store that is meant to recover from that within five seconds.
    scenarios: [sick-node, sick-node-groups]
  - name: drawn
    description: Faults in a random order, different for every seed.
    scenarios: [swizzle, swarm]
  - name: upgrade
    description: Two builds in one cluster; name the second with --upgrade-to.
    scenarios: [rolling-upgrade]
  - name: soak
    description: Runs until stopped, and is checked during the run in bounded memory.
    scenarios: [soak]
  - name: nightly
    description: Hours (3h, or --time) of scenarios generated from the seed, with random clusters, clients, settings and overlapping faults.
    scenarios: []
