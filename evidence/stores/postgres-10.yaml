# The shipped file needs PostgreSQL 11. Its comments explain the settings.
name: postgres
description: One server of PostgreSQL 10 or newer, without transactions of several statements.
promises: {serves: leader, survives: [crash, power-failure]}
driver: jdbc
nodes: 1
user: postgres
files:
  hba.conf: |
    host postgres minos all trust
  # Before PostgreSQL 15, only a superuser may request a checkpoint.
  init.sh: |
    set -e
    initdb -D "$1" --username=postgres --auth=reject --no-locale --encoding=UTF8 --no-sync
    postgres --single -D "$1" -c exit_on_error=on postgres <<SQL
    CREATE ROLE minos LOGIN
    CREATE SCHEMA AUTHORIZATION minos
    CREATE FUNCTION checkpoint() RETURNS void LANGUAGE sql SECURITY DEFINER AS 'CHECKPOINT'
    UPDATE pg_database SET datistemplate = false
    DROP DATABASE template0
    DROP DATABASE template1
    SQL
init: [sh, init.sh, '{data}']
command: [postgres, -D, '{data}', '--hba_file={home}/hba.conf', '--listen_addresses={host}', '--port={sql-port}',
          --unix_socket_directories=, --dynamic_shared_memory_type=mmap]

url: jdbc:postgresql://{sql}/postgres
properties: {user: minos, sslmode: disable}
status: {leads: SELECT NOT pg_is_in_recovery()}
setup: CREATE TABLE IF NOT EXISTS minos (k text COLLATE "C" PRIMARY KEY, v text NOT NULL)
modes:
  serializable: {guarantee: strict-serializable}
requests:
  read: SELECT v FROM minos WHERE k = {key}
  write: INSERT INTO minos VALUES ({key}, {value}) ON CONFLICT (k) DO UPDATE SET v = excluded.v
  cas: UPDATE minos SET v = {value} WHERE k = {key} AND v = {expected}
  delete: DELETE FROM minos WHERE k = {key}
operations:
  checkpoint: {command: [psql, -X, 'postgresql://minos@{sql}/postgres', -c, SELECT checkpoint()]}
