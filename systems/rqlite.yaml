# rqlite 8: SQLite over Raft. The store is one table of keys and values.
# Written from rqlite's HTTP API documentation; never run against rqlite.
# It needs a release with level=linearizable: older ones treat an unknown level as weak.
# With 'redirect' a follower responds 301 instead of forwarding, and the client repeats the POST at the leader.
name: rqlite
description: rqlite; default reads are its weak ones, consistent reads its linearizable ones, stale reads its level none.
# Raft commits a write once a majority has it on disk.
promises: {serves: majority, survives: [failover, crash, power-failure]}
compose: {port: 4001, other-ports: {raft: 4002}}
network: namespace
peers: {each: '{raft}'}
command:
  - rqlited
  - -node-id={id}
  - -http-addr={http}
  - -raft-addr={raft}
  - -bootstrap-expect={count}
  - -join={peers}
  - '{data}'

setup:
  post: /db/execute
  headers: {Content-Type: application/json}
  body: '["CREATE TABLE IF NOT EXISTS kv (k TEXT PRIMARY KEY, v TEXT)"]'
  answers:
    - {has: /error, means: fail}
    - {has: /results/0/error, means: fail}
    - {status: 200, means: ok}

status:
  get: /status
  id: '{id}'
  leader: /store/leader/node_id
  term: /store/raft/term
  commit: /store/raft/commit_index
  applied: /store/raft/applied_index

requests:
  read:
    default:
      post: /db/query?level=weak&redirect
      headers: {Content-Type: application/json}
      body: '[["SELECT v FROM kv WHERE k = ?", {key|json}]]'
      answers: &found
        - {status: 200, has: /results/0/values/0/0, means: ok, value: /results/0/values/0/0}
        - {status: 200, has: /results/0/columns, lacks: /results/0/error, means: absent}
    consistent:
      post: /db/query?level=linearizable&redirect
      headers: {Content-Type: application/json}
      body: '[["SELECT v FROM kv WHERE k = ?", {key|json}]]'
      answers: *found
    stale:
      post: /db/query?level=none
      headers: {Content-Type: application/json}
      body: '[["SELECT v FROM kv WHERE k = ?", {key|json}]]'
      answers: *found
    strong:
      guarantee: linearizable
      post: /db/query?level=strong&redirect
      headers: {Content-Type: application/json}
      body: '[["SELECT v FROM kv WHERE k = ?", {key|json}]]'
      answers: *found
  write:
    post: /db/execute?redirect
    headers: {Content-Type: application/json}
    body: '[["INSERT INTO kv VALUES (?, ?) ON CONFLICT (k) DO UPDATE SET v = excluded.v", {key|json}, {value|json}]]'
    answers: &changed
      - {status: 200, has: /results/0/rows_affected, means: ok}
  delete:
    post: /db/execute?redirect
    headers: {Content-Type: application/json}
    body: '[["DELETE FROM kv WHERE k = ?", {key|json}]]'
    answers:
      - {status: 200, has: /results/0, lacks: /results/0/error, means: ok}
  cas:
    post: /db/execute?redirect
    headers: {Content-Type: application/json}
    body: '[["UPDATE kv SET v = ? WHERE k = ? AND v = ?", {value|json}, {key|json}, {expected|json}]]'
    answers:
      - {status: 200, where: {/results/0/rows_affected: '1'}, means: ok}
      - {status: 200, has: /results/0, lacks: /results/0/error, means: mismatch}

errors:
  - {status: 301, means: redirect}
  # The node is not the leader and has nowhere to redirect to: nothing was appended to the log.
  - {status: 500, contains: leader not found, means: fail}
