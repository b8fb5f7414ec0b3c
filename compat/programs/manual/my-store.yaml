name: store
description: A store that reads from and writes to a majority.
command: [python3, store.py, '{http}', '{raft}', '{peers}']
peers: {each: '{raft}'}
status: {get: /ready}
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
errors:
  - {status: 503, means: unknown}
