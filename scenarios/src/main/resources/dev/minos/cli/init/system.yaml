# yaml-language-server: $schema=system.schema.json
# Describes an HTTP store to Minos. Fill in the lines marked TODO; docs/reference/system.md explains every key.
#   minos probe --system FILE                  prints each request and response
#   minos run --system FILE isolated-leader    tests the store
name: '@NAME@'
description: My key-value store.
# For another protocol choose a driver, which has its own keys in place of `status` and `requests`
# (docs/reference/drivers): jdbc, redis, zookeeper, or process for a client in any language.
# driver: http
# For HTTPS with self-signed certificates:
# tls: {verify: false}

# TODO: the command that starts one node, one entry for each argument. Quote everything that has braces.
#   {id}     n1, n2, ...               {http}   host:port for clients; also {host} and {http-port}
#   {data}   its data directory        {raft}   host:port for the other nodes; also {raft-port}
#   {peers}  all members, as below     {here}   the directory in which minos was started
#   {other-peers}  all but this node   {number} 1, 2, ...; {index} counts from 0
command: [TODO-your-program, '--id={id}', '--data={data}', '--listen={http}', '--raft={raft}', '--peers={peers}']
# TODO: the format of one member in {peers}. Members are separated by commas.
peers: {each: '{id}={raft}'}
# To repeat a flag for each member, make '{peers}' or '{other-peers}' an argument of its own, and write:
# peers: {arguments: [--peer, '{id}={raft}']}
# If the nodes advertise their addresses to each other, only network namespaces can cut their links:
# network: namespace
# If a node needs more than a command line ({home} is the directory that contains {data}):
# files: {app.conf: "id={number}\nport={http-port}\n"}
# init: [your-init-program, '--config={home}/app.conf']
# If the first node must be told to form a cluster before the others start:
# init-cluster: [your-admin-program, '--server={http}', init]
# If each start of a node must be followed by a command:
# after-start: [your-admin-program, '--server={http}', unseal]

# To test a running cluster (docs/guides/running-cluster.md), replace `command` and `peers` by:
# endpoints: {n1: '127.0.0.1:8001', n2: '127.0.0.1:8002', n3: '127.0.0.1:8003'}

# TODO: a request that returns 200 when the node is ready.
status:
  get: /status
  # JSON pointers into the response. Faults such as `isolate leader` use them to find the leader.
  # id: /id
  # leader: /leader

# TODO: the requests. The first rule under `answers` that matches a response says what it means.
requests:
  read:
    # Minos checks that `consistent` reads are linearizable. Add `default` and `stale` if the store has them.
    # A mode of any other name states what it claims, such as `guarantee: linearizable` or `guarantee: eventual`.
    consistent:
      get: /kv/{key}
      answers:
        # The value is the whole body. For JSON, add its pointer: value: /value
        # If a line break follows the value, add: encoding: line
        - {status: 200, means: ok}
        - {status: 404, means: absent}
  write:
    put: /kv/{key}
    body: '{value}'
    # headers: {X-Request-ID: '{request-id}'}
    answers:
      - {status: 2xx, means: ok}
  # Optional:
  # delete:
  #   delete: /kv/{key}
  #   answers:
  #     - {status: 2xx, means: ok}
  #     - {status: 404, means: absent}
  # cas:
  #   put: /kv/{key}?expected={expected|url}
  #   body: '{value}'
  #   answers:
  #     - {status: 2xx, means: ok}
  #     - {status: 404, means: absent}
  #     - {status: 412, means: mismatch}

# A write whose response matches no rule is indeterminate, which is always safe. Use `fail` only for responses
# that guarantee that the request had no effect and never will.
# errors:
#   - {status: 400, means: fail}
