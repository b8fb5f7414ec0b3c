name: rocksdb
description: One RocksDB database with default options, which syncs each write.
promises: {serves: leader, survives: [crash, power-failure]}
nodes: 1
# Values travel in the URL.
max-value: 64KiB
ports: {client: [http, admin]}
# Without a directory for the native library, each killed process would leave a copy of it behind.
environment: {CLASSPATH: '{here}/classes:{here}/libs/*', ROCKSDB_SHAREDLIB_DIR: '{home}'}
command: [java, -Xmx128m, -XX:+IgnoreUnrecognizedVMOptions, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -XX:-UsePerfData, -Djdk.net.hosts.file=/etc/hosts,
          RocksNode, '{data}', '{host}', '{http-port}', '{admin-port}']

status: {get: /status}
requests:
  read:
    consistent: {get: '/read?key={key|url}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}
  write: {post: '/write?key={key|url}&value={value|url}', answers: &done [{status: 200, means: ok}]}
  delete: {post: '/delete?key={key|url}', answers: *done}
errors: [{status: 500, means: unknown}]
operations: {flush: {post: /flush, port: admin, timeout: 10s}}
