# The first half of a system file: `.ci/consul faults` appends the requests and errors of systems/consul.yaml.
name: minos-as-consul
description: Minos' own nodes, through Consul's API.
peers: {each: '{id}={raft}/{http}/{peer-http}'}
command: [minos, node, '--id={id}', '--http={http}', '--raft={raft}', '--data={data}', '--peers={peers}', --on-follower=forward, --insecure]
after-start: [curl, -sS, --noproxy, '*', -X, POST, 'http://{http}/init']
environment: {JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1'}
options:
  election-timeout: ['--election-timeout={value}']
  snapshot-every: ['--snapshot-every={value}']
  segment-bytes: ['--segment-bytes={value}']

status:
  get: /status
  where: {/ready: 'true'}
  id: /id
  leader: /leader
  term: /term
  commit: /commit
  applied: /applied

requests:
  acquire:
    before:
      put: /v1/session/create
      # A sum of two durations, since the shortest TTL is 10 s.
      body: '{"TTL":"9s{ttl-seconds}s","LockDelay":"0s","Behavior":"delete"}'
      answers:
        - {status: 200, has: /ID, means: ok, value: /ID}
    put: /v1/txn
    body: '[{"KV":{"Verb":"lock","Key":{key|json},"Value":"{value|base64}","Session":{before|json}}}]'
    answers:
      - {status: 200, has: /Results/0, means: ok, version: /Results/0/KV/ModifyIndex}
      - &refused {status: 409, has: /Errors/0, means: mismatch}
  # It writes "free", because the range scans of the final reads expect a value in every key.
  release:
    before:
      get: /v1/kv/{key|url}?consistent
      answers:
        - {status: 200, has: /0/Session, means: ok, value: /0/Session}
        - {status: [200, 404], means: fail}
    put: /v1/txn
    body: >-
      [{"KV":{"Verb":"check-index","Key":{key|json},"Index":{version}}},
      {"KV":{"Verb":"unlock","Key":{key|json},"Value":"ZnJlZQ==","Session":{before|json}}}]
    answers:
      - {status: 200, has: /Results/0, means: ok}
      - *refused
  # These two replace those of consul.yaml and use the node's own API, so both APIs must agree on the same keys.
  cas:
    post: /txn
    body: >-
      {"compare":[{"key":{key|json},"value":{expected|json}}],
      "success":[{"op":"put","key":{key|json},"value":{value|json}}],"failure":[{"op":"get","key":{key|json}}]}
    answers: &compared
      - {status: 200, where: {/succeeded: 'true'}, means: ok}
      - {status: 200, where: {/succeeded: 'false'}, means: mismatch, value: /results/0/value}
  create:
    post: /txn
    body: >-
      {"compare":[{"key":{key|json},"absent":true}],
      "success":[{"op":"put","key":{key|json},"value":{value|json}}],"failure":[{"op":"get","key":{key|json}}]}
    answers: *compared
