# The store of planted-bugs/txn/README.md, without a mistake. From the root of the repository:
#   ./minos run --system planted-bugs/txn/system.yaml transaction-crashes
name: txn-benchmark
description: A small store in Python with one shard on each node, and transactions by two-phase commit.
sharded: true
promises: {serves: all}
ports: {client: [http], peer: [shard]}
peers: {each: '{id}={shard}'}
command:
  - /usr/bin/python3
  - -S
  - '{here}/planted-bugs/txn/store'
  - --id={id}
  - --data={data}
  - --http={http}
  - --peer={shard}
  - --members={peers}
  - --mistake=none
  - --decisions=/dev/null
options:
  snapshot-every: ['--checkpoint-every={value}']

status: {get: /status}

operations:
  checkpoint: {post: /checkpoint, body: '{}'}
  compact: {post: /compact, body: '{}'}

requests:
  read:
    consistent:
      post: /txn
      body: '{"steps":[{"key":{key|json}}]}'
      answers:
        - {status: 200, means: ok, value: /steps/0/value}
  write:
    post: /txn
    body: '{"steps":[{"key":{key|json},"value":{value|json}}]}'
    answers: &written
      - {status: 200, means: ok}
  delete: {post: /txn, body: '{"steps":[{"key":{key|json},"value":null}]}', answers: *written}
  cas:
    post: /txn
    body: '{"steps":[{"key":{key|json},"value":{value|json},"expected":{expected|json}}]}'
    answers: &compared
      - {status: 200, means: ok}
      - {status: 409, means: mismatch, value: /value}
  create: {post: /txn, body: '{"steps":[{"key":{key|json},"value":{value|json},"expected":null}]}', answers: *compared}
  transaction:
    consistent:
      post: /txn
      body: '{"steps":[{steps}]}'
      parts:
        read: '{"key":{key|json}}'
        write: '{"key":{key|json},"value":{value|json}}'
        append: '{"key":{key|json},"append":{value|json}}'
        add: '{"key":{key|json},"add":{value|json}}'
      items: {at: /steps, value: /value}
      answers:
        - {status: 200, means: ok}
        - {status: 409, means: mismatch}

errors:
  # The transaction is aborted.
  - {status: 503, where: {/outcome: refused}, means: fail}
  - {status: 504, means: unknown}

log:
  snapshot: ['writing a checkpoint']
