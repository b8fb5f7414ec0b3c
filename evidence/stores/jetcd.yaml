name: jetcd
description: etcd through its Java client, jetcd, with the client's default retries.
driver: process
network: namespace
peers: {each: '{id}=http://{raft}'}
election-timeout: {default: 1s}
command: [etcd, '--name={id}', '--data-dir={data}', '--listen-client-urls=http://{client}', '--advertise-client-urls=http://{client}',
          '--listen-peer-urls=http://{raft}', '--initial-advertise-peer-urls=http://{raft}', '--initial-cluster={peers}',
          '--election-timeout={election-min-ms}', '--heartbeat-interval={heartbeat-ms}']
client:
  shared: true
  command: [java, -Xmx256m, -XX:+IgnoreUnrecognizedVMOptions, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -XX:-UsePerfData, -Djdk.net.hosts.file=/etc/hosts,
            -cp, '{here}/classes:{here}/libs/*', JetcdClient, '{endpoints}']
  supports: [cas, delete, status, leader]
