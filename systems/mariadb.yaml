# yaml-language-server: $schema=system.schema.json
# Tested with MariaDB 10.11 from Debian (apt install mariadb-server). innodb_snapshot_isolation needs 10.6.18 or 10.11.8.
name: mariadb
max-value: 15MiB
description: One MariaDB server with InnoDB, with its isolation levels side by side.
# InnoDB syncs each commit (innodb_flush_log_at_trx_commit, 1 by default).
promises: {serves: leader, survives: [crash, power-failure]}
driver: jdbc
compose: {store: mariadb, port: 3306}
nodes: 1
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
    # The defaults would add 100 MB to every run directory.
    innodb-log-file-size = 8M
    innodb-autoextend-increment = 4
  # Clients log in without a password, so their account can use only its own database.
  start.sql: |
    CREATE DATABASE IF NOT EXISTS minos;
    CREATE USER IF NOT EXISTS minos;
    GRANT ALL ON minos.* TO minos;
init: [mariadb-install-db, '--defaults-file=my.cnf', --skip-test-db, --skip-name-resolve]
command: [mariadbd, '--defaults-file={home}/my.cnf', '--init-file={home}/start.sql']

url: jdbc:mariadb://{sql}/minos
properties: {user: minos, createDatabaseIfNotExist: 'true'}
# read_only is a number up to MariaDB 11, and an enumeration from 12.
status:
  leads: SELECT CAST(@@read_only AS CHAR) IN ('0', 'OFF')
setup: CREATE TABLE IF NOT EXISTS minos (k varchar(200) PRIMARY KEY, v mediumtext NOT NULL) ENGINE InnoDB CHARSET ascii COLLATE ascii_bin

modes:
  # Locks are held until the commit, which adds the real-time order.
  serializable: {guarantee: strict-serializable}
  # The default level, held to its name. From 11.6.2 the setting is on by default.
  repeatable-read:
    session: SET innodb_snapshot_isolation = OFF
    guarantee: repeatable-read
  snapshot:
    isolation: repeatable-read
    session: SET innodb_snapshot_isolation = ON
    guarantee: snapshot-isolation
  read-committed: {guarantee: read-committed}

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
  range: SELECT k, v FROM minos WHERE k >= {prefix} AND k < {end} AND k > {after} ORDER BY k LIMIT {limit}

errors:
  # "Record has changed since last read", from innodb_snapshot_isolation; "Lock wait timeout exceeded".
  - {code: [1020, 1205], means: conflict}
  # One server always rolls back after a deadlock. Remove this rule for Galera, where the other nodes may commit.
  - {code: 1213, means: conflict}

# A Compose project has its own credentials.
operations:
  rebuild:
    compose: false
    command: [mariadb, --no-defaults, --protocol=tcp, -h, '{host}', -P, '{sql-port}', -u, minos, minos, -e, ALTER TABLE minos FORCE]

log:
  crash: ['got signal (6|7|11) ', 'Assertion (failure|.* failed)']
