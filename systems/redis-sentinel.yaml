# A Redis primary and its replicas, with a Sentinel on every node. A failover loses acknowledged writes:
#   ./minos run --system redis-sentinel isolated-leader
# Replicas and Sentinels announce their addresses, so links are cut in network namespaces.
name: redis-sentinel
max-value: 512MiB
description: Redis with asynchronous replication and Sentinel; reads go to the primary or to the client's own node.
# A failover needs a majority of the Sentinels. The primary syncs each write, but waits for no replica.
promises: {serves: majority, survives: [crash, power-failure]}
driver: redis
compose: {store: redis-sentinel, port: 6379, other-ports: {sentinel: 26379}}
network: namespace
ports: {client: [redis, sentinel]}
requires: [redis-sentinel, --version]
command: [redis-server, '{home}/redis.conf']
processes:
  sentinel: [redis-sentinel, '{home}/sentinel.conf']
election-timeout: {default: 1s}
# Both programs rewrite their files, which is how a restarted node knows its role.
files:
  redis.conf: |
    bind {host}
    port {redis-port}
    dir "{data}"
    protected-mode no
    save ""
    appendonly yes
    appendfsync always
    repl-diskless-sync-delay 0
    replica-announce-ip {host}
  sentinel.conf: |
    bind {host}
    port {sentinel-port}
    protected-mode no
    sentinel announce-ip {host}
    sentinel monitor minos {first-host} {first-redis-port} 2
    sentinel down-after-milliseconds minos {election-min-ms}
    sentinel failover-timeout minos 2000
join: ['REPLICAOF {first-host} {first-redis-port}', CONFIG REWRITE]

sentinel:
  port: sentinel
  # Sentinel takes up to 10 s to find a replica and 8 s to demote an old primary. From Redis 7 on, this shortens both.
  connect: SENTINEL DEBUG info-period 500 publish-period 500

requests:
  read:
    primary: {commands: 'GET {key}', guarantee: none, role: leader-local}
    replica: {commands: 'GET {key}', guarantee: none, role: node-local}
  write: {commands: 'SET {key} {value}'}
  delete: {commands: 'DEL {key}'}
  cas:
    commands: >-
      EVAL "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('SET', KEYS[1], ARGV[2])"
      1 {key} {expected} {value}
  create: {commands: 'SET {key} {value} NX'}

log:
  snapshot: ['Starting BGSAVE for SYNC', '(?<received>REPLICA sync: receiving)']
  crash: ['(REDIS|VALKEY) BUG REPORT START']
