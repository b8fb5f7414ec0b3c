# yaml-language-server: $schema=system.schema.json
# Tested with MariaDB 10.11 and Galera 26.4 from Debian (apt install mariadb-server galera-4 rsync).
#   ./minos run --system galera halves isolation
name: galera
max-value: 15MiB
description: MariaDB Galera Cluster, in which every node takes writes; reads wait for the cluster's earlier commits, or do not.
# Its quorum is a majority of the last primary component, not of all nodes, so after earlier faults the loss of one node can
# stop it (manual, "Crash Recovery"). InnoDB syncs each commit.
promises: {serves: all, survives: [failover, crash, power-failure]}
driver: jdbc
compose: {store: galera, port: 3306}
# Members announce their addresses, so links are cut in network namespaces.
network: namespace
ports: {client: [sql], peer: [group, ist, sst]}
peers: {each: '{group}'}
program: mariadbd
requires: [sh, -c, 'command -v rsync && ls /usr/lib*/galera*/libgalera_smm.so']
path: [/usr/sbin, /usr/libexec]
user: mysql

files:
  my.cnf: |
    [mariadbd]
    datadir = "{data}"
    tmpdir = "{home}"
    pid-file = "{home}/mariadbd.pid"
    bind-address = {host}
    port = {sql-port}
    # No Unix socket: its path may have only 107 characters.
    socket = ""
    skip-name-resolve
    max-connections = 200
    # Clients that time out drop their connections, which must not get their host blocked.
    max-connect-errors = 4294967295
    # The defaults would add 200 MB a node to every run directory.
    innodb-log-file-size = 8M
    innodb-autoextend-increment = 4
    binlog-format = ROW
    innodb-autoinc-lock-mode = 2
    wsrep-cluster-address = gcomm://{peers}
    wsrep-node-name = {id}
    wsrep-node-address = {group}
    wsrep-sst-method = rsync
    wsrep-sst-receive-address = {sst}
    wsrep-provider-options = "gmcast.listen_addr=tcp://{group};ist.recv_addr={ist};gcache.size=16M"
  # Clients log in without a password, so their account can use only its own database.
  init.sql: |
    FLUSH PRIVILEGES;
    CREATE DATABASE minos;
    CREATE USER minos;
    GRANT ALL ON minos.* TO minos;
  # After a crash, only InnoDB knows the node's position in the cluster's history.
  start.sh: |
    home=$(pwd)
    for provider in /usr/lib*/galera*/libgalera_smm.so; do :; done
    set -- --defaults-file="$home/my.cnf" --wsrep-on --wsrep-provider="$provider" "$@"
    if [ -f "{data}/grastate.dat" ]; then
      position=$(mariadbd "$@" --wsrep-recover 2>&1 | sed -n 's/.*WSREP: Recovered position: //p')
      [ -z "$position" ] || set -- "$@" --wsrep-start-position="$position"
    fi
    exec mariadbd "$@"
# The other nodes get a copy of the first.
init:
  - sh
  - -c
  - '[ {number} != 1 ] || mariadb-install-db --defaults-file=my.cnf --skip-test-db --skip-name-resolve --extra-file=init.sql'
command: [sh, start.sh]
first: [--wsrep-new-cluster]
again: []
# A node is left out of the cluster after evs.suspect_timeout, 5 s by default. Whole seconds make it at least 2 s for a range,
# which is several of the periods below. The argument replaces the line in my.cnf.
election-timeout: {default: 5s..5s, tick: 1s}
options:
  election-timeout:
    - "--wsrep-provider-options=gmcast.listen_addr=tcp://{group};ist.recv_addr={ist};gcache.size=16M;\
      evs.suspect_timeout=PT{election-max-ticks}S;evs.keepalive_period=PT0.3S;evs.join_retrans_period=PT0.3S;\
      evs.inactive_check_period=PT0.2S"

url: jdbc:mariadb://{sql}/minos
properties: {user: minos, createDatabaseIfNotExist: 'true'}
session:
  # The server would otherwise repeat a statement whose first attempt the other nodes may have committed.
  - SET wsrep_retry_autocommit = 0
  # An UPDATE or DELETE that finds no row is not certified, so on a lagging node it would be a stale read.
  - SET wsrep_sync_wait = 2
status:
  ready: SELECT VARIABLE_VALUE = 'Synced' FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'wsrep_local_state_comment'
setup: CREATE TABLE IF NOT EXISTS minos (k varchar(200) PRIMARY KEY, v mediumtext NOT NULL) ENGINE InnoDB CHARSET ascii COLLATE ascii_bin

# Galera certifies only the rows that a transaction changes, so it loses updates even in a healthy cluster (manual, "Known
# Limitations"; MDEV-38977). Read committed is the strongest level that Minos checks and that allows this.
# `bank` therefore reports a wrong total without failing.
modes:
  sync-wait:
    isolation: read-committed
    session: SET wsrep_sync_wait = 1
    guarantee: linearizable
    transaction-guarantee: read-committed
  # The server's defaults.
  local:
    isolation: repeatable-read
    session: SET wsrep_sync_wait = 0
    guarantee: none
    transaction-guarantee: read-committed
    role: node-local

transactions:
  read: &read SELECT v FROM minos WHERE k = {key}
  write: &write INSERT INTO minos VALUES ({key}, {value}) ON DUPLICATE KEY UPDATE v = VALUES(v)
  read-list: *read
  append: INSERT INTO minos VALUES ({key}, {value}) ON DUPLICATE KEY UPDATE v = CONCAT(v, ',', VALUES(v))

requests:
  read: *read
  write: *write
  cas: UPDATE minos SET v = {value} WHERE k = {key} AND v = {expected}
  delete: DELETE FROM minos WHERE k = {key}

errors:
  # A node outside the primary component refuses a statement before it runs it.
  - {code: 1047, contains: WSREP has not yet prepared, means: fail}
  # "Error during COMMIT" is the response of a node that loses the cluster while it replicates, and then the others may commit
  # (wsrep-lib, transaction::certify_commit). The built-in rules treat a deadlock (1213) during a commit likewise.
  - {code: 1180, means: unknown}

log:
  crash: ['got signal (6|7|11) ', 'Assertion (failure|.* failed)', 'Inconsistency detected']
