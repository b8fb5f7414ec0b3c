# The store of docs/guides/test-your-own-kv.md.
name: tiny-kv
description: A store that acknowledges writes before it replicates them.
command: [java, '{here}/docs/guides/TinyKv.java', '{http}', '{raft}', '{peers}']
peers: {each: '{raft}'}

status:
  get: /ready

requests:
  read:
    consistent:
      get: /kv/{key}
      answers:
        - {status: 200, means: ok}
        - {status: 404, means: absent}
  write:
    put: /kv/{key}
    body: '{value}'
    answers:
      - {status: 200, means: ok}
