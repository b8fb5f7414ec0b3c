# The store of planted-bugs/paxos/README.md, without a mistake. From the root of the repository:
#   ./minos run --system planted-bugs/paxos/system.yaml kill-all
name: paxos-benchmark
description: A small store in Python without a leader; each key is a CASPaxos register.
ports: {client: [http], peer: [paxos]}
peers: {each: '{id}={paxos}'}
command:
  - /usr/bin/python3
  - -S
  - '{here}/planted-bugs/paxos/store'
  - --id={id}
  - --data={data}
  - --http={http}
  - --paxos={paxos}
  - --members={peers}
  - --mistake=none
  - --decisions=/dev/null
options:
  snapshot-every: ['--checkpoint-every={value}']

status: {get: /status}

operations:
  vacuum: {post: /vacuum, body: '{}'}

requests:
  read:
    consistent:
      post: /read
      body: '{"key":{key|json}}'
      answers:
        - {status: 200, means: ok, value: /value}
        - {status: 404, means: absent}
  write:
    post: /write
    body: '{"key":{key|json},"value":{value|json}}'
    answers: &written
      - {status: 200, means: ok}
  delete: {post: /write, body: '{"key":{key|json},"value":null}', answers: *written}
  cas:
    post: /write
    body: '{"key":{key|json},"value":{value|json},"expected":{expected|json}}'
    answers: &compared
      - {status: 200, means: ok}
      - {status: 409, means: mismatch, value: /value}
  create: {post: /write, body: '{"key":{key|json},"value":{value|json},"expected":null}', answers: *compared}

errors:
  # The command was never proposed.
  - {status: 503, where: {/outcome: refused}, means: fail}
  - {status: 504, means: unknown}

log:
  snapshot: ['writing a checkpoint']
