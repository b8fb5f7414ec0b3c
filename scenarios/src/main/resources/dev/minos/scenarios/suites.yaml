# Which scenarios belong together. Every name is a file in this directory. Consecutive scenarios with the same
# nodes and node options can share a cluster, so the order decides how long a suite takes.
suites:
  - name: quick
    description: A first look in about a minute - five ways to break a cluster, three read modes judged side by side.
    scenarios: [healthy, isolated-leader, paused-leader, kill-leader, halves]
  - name: standard
    description: For CI, 15 to 20 minutes - partitions, kills, pauses, restarts, members, snapshots, disks, links, overlaps, and five more workloads.
    scenarios:
      # On one cluster of three nodes.
      - healthy
      - isolated-leader
      - paused-leader
      - kill-leader
      - halves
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
      - kill-minority
      - kill-all
      - rolling-restart
      # Each on a cluster of its own.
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
      - counter
      - set
      - lock
      - watch
      - pages
  - name: workloads
    description: What else than registers a store is used as - counters, sets, locks, watches, pages - under faults.
    scenarios: [counter, set, lock, watch, pages]
  - name: raft
    description: Faults that know of Raft - leadership, membership, snapshots, single kinds of messages - on Minos' own nodes.
    scenarios:
      - transfer
      - membership
      - spare
      - membership-snapshot-churn
      - listener
      - snapshot-install-crash
      - blocked-appends
      - vote-storm
      - late-answers
      - slow-disk
  - name: findings
    description: Faults of other people's software that Minos shows; each is expected to show.
    scenarios: [ratis-linearizable-read]
  - name: machine
    description: What needs more of the machine than processes - disks that lose power, wrong clocks, bad packets; see 'minos list faults'.
    scenarios: [unsync-drop, unsync-drop-all, torn-write, failing-disk, failed-fsync, clock-skew, lossy-links]
  - name: drawn
    description: Faults in an order that the seed draws - another one with every seed.
    scenarios: [swizzle, swarm]
  - name: upgrade
    description: Two builds in one cluster - give the other one with --upgrade-to.
    scenarios: [rolling-upgrade]
  - name: soak
    description: Until it is stopped, judged while it goes on, in bounded memory.
    scenarios: [soak]
  - name: nightly
    description: Hours (3h, or --time) of scenarios that are drawn from the seed - clusters, clients, settings, faults that overlap.
    scenarios: []
