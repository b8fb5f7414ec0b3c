# Consul's key-value store. Its compare-and-set compares indexes, not values, so this file has no cas request.
#   ./minos run --system consul isolated-leader
# Tested with Consul 1.7.3; docs/findings/README.md lists the findings.
name: consul
description: Consul's key-value store in its three consistency modes.
network: namespace
peers: {each: '-retry-join={host}', separator: ' '}
# By default its elections take 5 to 10 s, longer than the faults of most scenarios.
# A server that gossip has declared dead may not be retried for 30 s, longer than the final reads wait.
command: [sh, -c, 'exec consul agent -server -node={id} -data-dir={data} -bind={host} -client={host} -http-port={http-port} -bootstrap-expect={count} {peers} -log-level=warn -hcl="performance = { raft_multiplier = 1 }" -hcl="gossip_lan = { suspicion_mult = 60 }"']
program: consul

status:
  get: /v1/status/leader
  id: '{host}:8300'
  # The whole response is a JSON string.
  leader: ''

requests:
  read:
    default:
      get: /v1/kv/{key|url}
      answers: &found
        - {status: 200, means: ok, value: /0/Value, encoding: base64, version: /0/ModifyIndex}
        - {status: 404, means: absent}
    consistent: {get: '/v1/kv/{key|url}?consistent', answers: *found}
    stale: {get: '/v1/kv/{key|url}?stale', answers: *found}
  write:
    put: /v1/kv/{key|url}
    body: '{value}'
    answers:
      - {status: 200, contains: 'true', means: ok}
  delete:
    delete: /v1/kv/{key|url}
    answers:
      - {status: 200, contains: 'true', means: ok}

errors:
  - {status: [400, 403, 413], means: fail}
