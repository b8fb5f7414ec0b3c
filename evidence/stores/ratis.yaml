name: ratis
description: A map on plain Apache Ratis, with its linearizable reads at the leader and at followers.
network: namespace
peers: {each: '{id}@{raft}'}
election-timeout: {default: 1s}
environment: {CLASSPATH: '{here}/classes:{here}/libs/*'}
command: [java, -Xmx256m, -XX:+IgnoreUnrecognizedVMOptions, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -XX:-UsePerfData, -Djdk.net.hosts.file=/etc/hosts,
          '-Djava.io.tmpdir={home}', -Dorg.slf4j.simpleLogger.showDateTime=true, -Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS,
          RatisNode, '{id}', '{host}', '{http-port}', '{raft-port}', '{peers}', '{data}', '{election-min-ms}']

status: {get: /status, leader: /leader, id: '{id}'}
requests:
  read:
    consistent: {at: primary, get: '/read?key={key|url}', answers: &found [{status: 200, means: ok}, {status: 404, means: absent}]}
    follower: {guarantee: linearizable, role: other, get: '/read?key={key|url}', answers: *found}
  write: {post: '/write?key={key|url}&value={value|url}', answers: &done [{status: 200, means: ok}]}
  delete: {post: '/delete?key={key|url}', answers: *done}
  cas: {post: '/cas?key={key|url}&value={value|url}&expected={expected|url}', answers: &compared [{status: 200, means: ok}, {status: 409, means: mismatch}]}
  create: {post: '/cas?key={key|url}&value={value|url}', answers: *compared}
errors: [{status: 500, means: unknown}]
