# raftdb, the course's store: the first node bootstraps, the others join it. A key that was never written reads as "".
# Run by hand, not by Minos' own tests. A DELETE of it is done twice, which shows without any fault (docs/findings/README.md).
name: raftdb
description: raftdb in its three read levels.
network: namespace
command: [raftdb, -id, '{id}', -haddr, '{http}', -raddr, '{raft}']
first: ['{data}']
others: [-join, '{first-http}', '{data}']
# A node that asks to join again ends when the first one does not answer.
again: ['{data}']

status:
  # It tells no leader over HTTP: faults that are aimed at one need another system.
  # Followers answer other levels by a redirect, also those that are well.
  get: /key/minos?level=stale
requests:
  read:
    default:
      get: /key/{key|url}?level=default
      answers: &found
        - {status: 200, where: {'/{key}': ''}, means: absent}
        - {status: 200, has: '/{key}', means: ok, value: '/{key}'}
    consistent: {get: '/key/{key|url}?level=consistent', answers: *found}
    stale: {get: '/key/{key|url}?level=stale', answers: *found}
  write:
    post: /key
    body: '{{key|json}:{value|json}}'
    answers:
      - {status: 200, means: ok}
  delete:
    delete: /key/{key|url}
    answers:
      - {status: 200, means: ok}
