name: hazelcast
description: Hazelcast's atomic references, in memory, which are claimed to be linearizable.
network: namespace
nodes: 3
peers: {each: '{raft}'}
environment: {CLASSPATH: '{here}/classes:{here}/libs/*'}
command: [java, -Xmx256m, -XX:+IgnoreUnrecognizedVMOptions, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -XX:-UsePerfData, -Djdk.net.hosts.file=/etc/hosts,
          --add-opens=java.base/java.lang=ALL-UNNAMED, --add-opens=java.base/sun.nio.ch=ALL-UNNAMED,
          --add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED, --add-opens=java.management/sun.management=ALL-UNNAMED,
          HazelcastNode, '{host}', '{http-port}', '{raft-port}', '{peers}']

status: {get: /status}
requests:
  read:
    consistent: {get: '/read?key={key|url}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}
  write: {post: '/write?key={key|url}&value={value|url}', answers: &done [{status: 200, means: ok}]}
  delete: {post: '/delete?key={key|url}', answers: *done}
  cas: {post: '/cas?key={key|url}&value={value|url}&expected={expected|url}', answers: &compared [{status: 200, means: ok}, {status: 409, means: mismatch}]}
  create: {post: '/cas?key={key|url}&value={value|url}', answers: *compared}
errors: [{status: 500, means: unknown}]
