# The store of planted-bugs/raft/README.md, without a mistake. From the root of the repository:
#   ./minos run --system planted-bugs/raft/system.yaml isolated-leader
name: raft-benchmark
description: A small Raft store in Python; consistent reads are confirmed by a quorum or a lease, stale ones are local.
peers: {each: '{id}={raft}'}
command:
  - /usr/bin/python3
  - -S
  - '{here}/planted-bugs/raft/store'
  - --id={id}
  - --data={data}
  - --http={http}
  - --raft={raft}
  - --members={peers}
  - --mistake=none
  - --decisions=/dev/null
options:
  election-timeout: ['--election-timeout={value}']
  snapshot-every: ['--snapshot-every={value}']

promises: {exactly-once: true}
status: {get: /status, id: /id, leader: /leader, term: /term, commit: /commit, applied: /applied}

requests:
  read:
    consistent:
      post: /read
      body: &key '{"key":{key|json}}'
      answers: &found
        - {status: 200, means: ok, value: /value, version: /version}
        - {status: 404, means: absent}
    stale: {post: /stale-read, body: *key, answers: *found}
  write:
    post: /write
    body: '{"key":{key|json},"value":{value|json},"client":"{client-id}","sequence":{sequence}}'
    answers: &written
      - {status: 200, means: ok, version: /version}
  append:
    post: /write
    body: '{"key":{key|json},"value":{value|json},"append":true,"client":"{client-id}","sequence":{sequence}}'
    answers: *written
  delete: {post: /write, body: '{"key":{key|json},"value":null}', answers: *written}
  cas:
    post: /write
    body: '{"key":{key|json},"value":{value|json},"expected":{expected|json}}'
    answers: &compared
      - {status: 200, means: ok, version: /version}
      - {status: 409, means: mismatch, value: /value}
  create: {post: /write, body: '{"key":{key|json},"value":{value|json},"expected":null}', answers: *compared}

errors:
  # The command is in no log.
  - {status: 503, where: {/outcome: refused}, means: fail}
  - {status: 504, means: unknown}

log:
  snapshot: ['(taking|sending) a snapshot', '(?<received>installing a snapshot)']
