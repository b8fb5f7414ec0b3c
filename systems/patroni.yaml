# yaml-language-server: $schema=system.schema.json
# Tested with Patroni 3.0.2, PostgreSQL 15 and etcd 3.4 from Debian (apt install patroni python3-etcd postgresql etcd-server).
# Replication is asynchronous, as by default, so a failover loses acknowledged writes:
#   ./minos run --system patroni isolated-leader
name: patroni
max-value: 1000MiB
description: PostgreSQL under Patroni, which holds the primary's lease in etcd; reads go to the primary or to the client's own node.
# The lease needs a majority of etcd. Only in synchronous mode does a commit survive a failover (manual, "Replication modes").
# A failover waits for the leader's key to expire, which takes up to 20 s.
promises: {serves: majority, survives: [crash, power-failure], recover-within: 45s}
driver: jdbc
compose: {store: patroni, port: 5432}
# Members announce their addresses, so links are cut in network namespaces.
network: namespace
ports: {client: [sql], peer: [rest, etcd, raft]}
peers: {each: '{id}=http://{raft}'}
program: patroni
requires: [sh, -c, 'command -v etcd && command -v postgres && patroni --version']
path: ['/usr/lib/postgresql/*/bin', '/usr/pgsql-*/bin']
user: postgres

files:
  # Patroni detaches the postmaster. This parent adopts it, so that a kill or a pause of the node reaches it.
  adopt.py: |
    import ctypes, http.client, os, signal, sys, time
    # Patroni 3.0 exits if it asks a new etcd cluster for its version before the members have agreed on one.
    def has_version():
        try:
            etcd = http.client.HTTPConnection('{etcd}', timeout=1)
            etcd.request('GET', '/version')
            return b'not_decided' not in etcd.getresponse().read()
        except (OSError, http.client.HTTPException):
            return False
    while not has_version():
        time.sleep(0.1)
    PR_SET_CHILD_SUBREAPER = 36
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    patroni = os.spawnvp(os.P_NOWAIT, sys.argv[1], sys.argv[1:])
    signal.signal(signal.SIGTERM, lambda number, frame: os.kill(patroni, number))
    while True:
        pid, status = os.wait()
        if pid == patroni:
            sys.exit(os.waitstatus_to_exitcode(status))
  # Patroni passes a connection string.
  bootstrapped.sh: |
    psql "$1" -v ON_ERROR_STOP=1 -c 'CREATE ROLE minos LOGIN' -c 'CREATE SCHEMA AUTHORIZATION minos'
  patroni.yml: |
    scope: minos
    name: {id}
    restapi:
      listen: {rest}
      connect_address: {rest}
    # Only the node's own member, so that a node that is cut off loses its lease.
    etcd3:
      host: {etcd}
      use_proxies: true
    watchdog:
      mode: 'off'
    bootstrap:
      dcs:
        # The shortest lease that current releases accept. The default is 30 s.
        ttl: 20
        loop_wait: 2
        retry_timeout: 5
        # With both set to true, Patroni promises to lose no acknowledged write.
        synchronous_mode: false
        synchronous_mode_strict: false
        postgresql:
          use_pg_rewind: true
          parameters:
            max_connections: 200
            wal_keep_size: 1GB
      # Not with no-sync: this runs in the node's process, so a power failure would damage the files.
      initdb: [no-locale, data-checksums, encoding: UTF8, wal-segsize: '1']
      post_bootstrap: sh bootstrapped.sh
    postgresql:
      listen: {sql}
      connect_address: {sql}
      data_dir: '{data}/postgres'
      pgpass: '{home}/pgpass'
      authentication:
        superuser:
          username: postgres
        replication:
          username: standby
      # The nodes' network is private to the run.
      pg_hba: [host all all all trust, host replication standby all trust]
      basebackup: [checkpoint: fast]
      parameters:
        unix_socket_directories: ''
        dynamic_shared_memory_type: mmap
        # Random transactions often deadlock, and the default would stall each for a second.
        deadlock_timeout: 20ms
        log_min_messages: log
        wal_retrieve_retry_interval: 200ms
command: [python3, adopt.py, patroni, patroni.yml]
processes:
  etcd:
    - etcd
    - --name={id}
    - --data-dir={data}/etcd
    - --listen-client-urls=http://{etcd}
    - --advertise-client-urls=http://{etcd}
    - --listen-peer-urls=http://{raft}
    - --initial-advertise-peer-urls=http://{raft}
    - --initial-cluster={peers}

url: jdbc:postgresql://{sql}/postgres
properties: {user: minos, sslmode: disable}
status: {leads: SELECT NOT pg_is_in_recovery()}
setup:
  - CREATE TABLE IF NOT EXISTS minos (k text PRIMARY KEY, v text)
  # A delete writes NULL, which the table of the other PostgreSQL files forbids. Only its owner may alter a table.
  - >-
    DO $$ BEGIN IF (SELECT attnotnull FROM pg_attribute WHERE attrelid = 'minos'::regclass AND attname = 'v')
    THEN ALTER TABLE minos ALTER v DROP NOT NULL; END IF; END $$

modes:
  # A primary serves until Patroni demotes it, which after a pause is later than its successor's promotion. So even in
  # synchronous mode, only the writes are promised to survive, and transactions have no real-time order. A commit
  # whose wait for the standby is interrupted becomes visible, and a failover may still undo it.
  primary: {at: primary, isolation: serializable, guarantee: none, transaction-guarantee: serializable, role: leader-local}
  # A standby may show a commit that the next primary never got, so no isolation level holds across a failover.
  replica: {isolation: read-committed, guarantee: none, role: node-local}

transactions:
  read: &read SELECT v FROM minos WHERE k = {key} AND v IS NOT NULL
  write: &write INSERT INTO minos VALUES ({key}, {value}) ON CONFLICT (k) DO UPDATE SET v = excluded.v
  read-list: *read
  append: INSERT INTO minos VALUES ({key}, {value}) ON CONFLICT (k) DO UPDATE SET v = concat_ws(',', minos.v, excluded.v)

# The built-in error rules apply too. Above all, a write that a demotion interrupts (57P01) is indeterminate: while it waits
# for a synchronous standby, it has already committed locally (PostgreSQL, SyncRepWaitForLSN).
errors:
  # A primary that has become a standby refuses the serializable level.
  - {state: 0A000, contains: hot standby, means: fail}

requests:
  read: *read
  write: *write
  cas: UPDATE minos SET v = {value} WHERE k = {key} AND v = {expected}
  # A DELETE that finds no row waits for no standby, so a deposed primary could acknowledge it even in synchronous mode.
  delete: INSERT INTO minos VALUES ({key}, NULL) ON CONFLICT (k) DO UPDATE SET v = NULL

# A Compose project has its own credentials for these.
operations:
  switchover:
    at: leader
    compose: false
    port: rest
    post: /switchover
    body: '{"leader":"{id}"}'
    new-leader: true
    timeout: 60s
  # Of PostgreSQL, while Patroni keeps running.
  restart: {compose: false, port: rest, post: /restart, body: '{}', timeout: 60s}
  checkpoint:
    compose: false
    command: [psql, -X, -h, '{host}', -p, '{sql-port}', -U, postgres, -c, CHECKPOINT]
    timeout: 60s

log:
  crash: ['\bPANIC: ', 'was terminated by signal (6|7|11)\b']
