# raftdb, the course's store: the first node bootstraps, the others join it. A key that was never written reads as "".
# Not run by Minos' own tests. It applies each DELETE twice, which is visible without any fault (docs/findings/README.md).
name: raftdb
description: raftdb in its three read levels.
# Raft commits a write once a majority has it on disk.
promises: {serves: majority, survives: [failover, crash, power-failure]}
network: namespace
command: [raftdb, -id, '{id}', -haddr, '{http}', -raddr, '{raft}']
first: ['{data}']
others: [-join, '{first-http}', '{data}']
# A restarted node must not rejoin: it would exit if the first node does not respond.
again: ['{data}']

status:
  # It does not report its leader over HTTP, so faults cannot target the leader.
  # Even healthy followers redirect reads at the other levels.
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
