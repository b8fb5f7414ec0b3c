# Apache ZooKeeper 3.6 or newer, from Debian's package. For another installation, change each class path, and 'requires'.
#   ./minos run --system zookeeper paused-leader
# Servers announce their election addresses, so links are cut in network namespaces.
name: zookeeper
max-value: 1000KiB
description: ZooKeeper; reads are plain, after a sync, or after a write that a quorum acknowledges.
# A quorum has synced a write before it is acknowledged (forceSync, on by default).
# A failover takes more than 10 s if the leader falls silent.
promises: {serves: majority, survives: [failover, crash, power-failure], recover-within: 30s}
driver: zookeeper
compose: {port: 2181, other-ports: {quorum: 2888, election: 3888}}
network: namespace
requires: [test, -f, /usr/share/java/zookeeper.jar]
command:
  - java
  # Several small JVMs share a few cores.
  - -Xmx192m
  - -XX:+IgnoreUnrecognizedVMOptions
  - -XX:+UseSerialGC
  - -XX:TieredStopAtLevel=1
  - -XX:-UsePerfData
  - -Djdk.net.hosts.file=/etc/hosts
  - -Dzookeeper.jmx.log4j.disable=true
  - -Dorg.slf4j.simpleLogger.showDateTime=true
  - -Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS
  - -Dorg.slf4j.simpleLogger.log.org.apache.zookeeper.server.NIOServerCnxn=error
  - '{options}'
  - -cp
  - /usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar
  - org.apache.zookeeper.server.quorum.QuorumPeerMain
  - '{home}/zoo.cfg'
# A follower that has not heard from the leader for syncLimit ticks begins an election.
election-timeout: {default: 1500ms, tick: 250ms}
options:
  snapshot-every: ['-Dzookeeper.snapCount={value}', '-Dzookeeper.commitLogCount={value}']
peers: {each: 'server.{number}={host}:{quorum-port}:{election-port}', separator: "\n"}
files:
  data/myid: '{number}'
  zoo.cfg: |
    dataDir={data}
    clientPortAddress={host}
    clientPort={client-port}
    tickTime=250
    initLimit=40
    syncLimit={election-min-ticks}
    maxSessionTimeout=20000
    maxClientCnxns=0
    preAllocSize=1024
    reconfigEnabled=true
    skipACL=yes
    admin.enableServer=false
    metricsProvider.className=org.apache.zookeeper.metrics.impl.NullMetricsProvider
    {peers}

# ZooKeeper documents that only a read after a quorum operation is linearizable, and that sync is no such operation.
requests:
  read:
    quorum: {before: write, guarantee: strict-serializable}
    sync: {before: sync, guarantee: sequential, role: leader-local}
    plain: {before: nothing, guarantee: sequential, role: node-local}

# A dynamic reconfiguration takes a server's vote and gives it back. A server that is removed altogether refuses to restart.
operations:
  demote-follower:
    at: follower
    compose: false
    command: &demote [java, -XX:+IgnoreUnrecognizedVMOptions, -XX:TieredStopAtLevel=1, -cp, /usr/share/java/zookeeper.jar, org.apache.zookeeper.ZooKeeperMain,
      -server, '{leader-client}', reconfig, -add, 'server.{number}={host}:{quorum-port}:{election-port}:observer;{client}']
    undo: &promote
      command: [java, -XX:+IgnoreUnrecognizedVMOptions, -XX:TieredStopAtLevel=1, -cp, /usr/share/java/zookeeper.jar, org.apache.zookeeper.ZooKeeperMain,
        -server, '{leader-client}', reconfig, -add, 'server.{number}={host}:{quorum-port}:{election-port}:participant;{client}']
  demote-leader: {at: leader, compose: false, command: *demote, new-leader: true, undo: *promote}

log:
  snapshot: ['Snapshotting: 0x', 'Sending snapshot', '(?<received>Getting a snapshot from leader)']
