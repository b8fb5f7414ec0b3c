# etcd 3.4 or newer, through its JSON gateway, where keys and values are base64.
#   ./minos run --system etcd isolated-leader
# Its nodes advertise their addresses to each other, so links are cut in network namespaces.
name: etcd
description: etcd; consistent reads are its linearizable ranges, stale reads its serializable ones.
network: namespace
peers: {each: '{id}=http://{raft}'}
command:
  - etcd
  - --name={id}
  - --data-dir={data}
  - --listen-client-urls=http://{http}
  - --advertise-client-urls=http://{http}
  - --listen-peer-urls=http://{raft}
  - --initial-advertise-peer-urls=http://{raft}
  - --initial-cluster={peers}
  - --initial-cluster-state=new
  - --initial-cluster-token=minos

status:
  post: /v3/maintenance/status
  body: '{}'
  id: /header/member_id
  leader: /leader
  term: /raftTerm
  commit: /raftIndex
  applied: /raftAppliedIndex

requests:
  read:
    consistent:
      post: /v3/kv/range
      body: '{"key":"{key|base64}"}'
      answers: &found
        - {status: 200, has: /kvs/0, means: ok, value: /kvs/0/value, encoding: base64, version: /kvs/0/mod_revision}
        - {status: 200, has: /header, means: absent}
    stale:
      post: /v3/kv/range
      body: '{"key":"{key|base64}","serializable":true}'
      answers: *found
  write:
    post: /v3/kv/put
    body: '{"key":"{key|base64}","value":"{value|base64}"}'
    answers:
      - {status: 200, has: /header, means: ok, version: /header/revision}
  delete:
    post: /v3/kv/deleterange
    body: '{"key":"{key|base64}"}'
    answers:
      - {status: 200, has: /header, means: ok}
  cas:
    post: /v3/kv/txn
    body: >-
      {"compare":[{"key":"{key|base64}","target":"VALUE","result":"EQUAL","value":"{expected|base64}"}],
      "success":[{"requestPut":{"key":"{key|base64}","value":"{value|base64}"}}],
      "failure":[{"requestRange":{"key":"{key|base64}"}}]}
    answers:
      - {status: 200, where: {/succeeded: 'true'}, means: ok, version: /header/revision}
      - {status: 200, has: /header, means: mismatch, value: /responses/0/response_range/kvs/0/value, encoding: base64}

# These requests were rejected before they were proposed. Any other error leaves a write indeterminate.
errors:
  - {contains: 'etcdserver: too many requests', means: fail}
  - {status: 400, means: fail}
