name: jgroups-raft
description: The replicated map of jgroups-raft over TCP, whose reads are claimed to be linearizable.
network: namespace
peers: {each: '{id}@{host}[{raft-port}]'}
files:
  # The library's own stack, but with a fixed list of members instead of multicast, and with a log that is synced.
  stack.xml: |
    <config xmlns="urn:org:jgroups">
      <TCP bind_addr="{host}" bind_port="{raft-port}" port_range="0" diag.enabled="false"/>
      <TCPPING initial_hosts="${{hosts}}" port_range="0"/>
      <MERGE3 min_interval="1000" max_interval="2000"/>
      <FD_ALL3 interval="500" timeout="2000"/>
      <VERIFY_SUSPECT2 timeout="500"/>
      <pbcast.NAKACK2 xmit_interval="500" use_mcast_xmit="false"/>
      <UNICAST3 xmit_interval="500"/>
      <pbcast.STABLE/>
      <raft.NO_DUPES/>
      <pbcast.GMS join_timeout="2000"/>
      <FRAG4/>
      <raft.ELECTION/>
      <raft.RAFT members="${{members}}" raft_id="{id}" log_dir="{data}" log_use_fsync="true" max_log_size="20000"/>
      <raft.REDIRECT/>
    </config>
environment: {CLASSPATH: '{here}/classes:{here}/libs/*'}
command: [java, -Xmx256m, -XX:+IgnoreUnrecognizedVMOptions, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -XX:-UsePerfData, -Djdk.net.hosts.file=/etc/hosts,
          -Djava.net.preferIPv4Stack=true, '-Djava.io.tmpdir={home}', -DdirtyReads=false, JGroupsNode, '{id}', '{host}', '{http-port}', '{peers}']

status: {get: /status, leader: /leader, id: '{id}'}
requests:
  read:
    consistent: {get: '/read?key={key|url}', answers: [{status: 200, means: ok}, {status: 404, means: absent}]}
  write: {post: '/write?key={key|url}&value={value|url}', answers: &done [{status: 200, means: ok}]}
  delete: {post: '/delete?key={key|url}', answers: *done}
errors: [{status: 500, means: unknown}]
