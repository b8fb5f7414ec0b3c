# yaml-language-server: $schema=system.schema.json
# Tested with MongoDB 8.3 from conda-forge (micromamba create -p DIR -c conda-forge mongodb, with DIR/bin on PATH).
#   ./minos run --system mongodb isolated-leader
#   ./minos run --system mongodb list-append
# Members replicate on their client port, so links are cut in network namespaces.
name: mongodb
max-value: 15MiB
description: A MongoDB replica set; four read concerns, transactions, and writes with w=majority and w=1 side by side.
# w=majority waits for the journals of a majority (writeConcernMajorityJournalDefault, on by default).
promises: {serves: majority, survives: [failover, crash, power-failure]}
driver: process
compose: {port: 27017}
network: namespace
ports: {client: [mongo]}
command:
  - mongod
  - --replSet=minos
  - --bind_ip={host}
  - --port={mongo-port}
  - --dbpath={data}
  - --nounixsocket
  - --quiet
  - --oplogSize=128
  - --wiredTigerCacheSizeGB=0.25
  - --setParameter=diagnosticDataCollectionEnabled=false
  # By default, a transaction whose client is gone keeps its locks for 60 s, longer than the final checks wait.
  - --setParameter=transactionLifetimeLimitSeconds=10
  # The default delays every shutdown by 15 s.
  - --setParameter=shutdownTimeoutMillisForSignaledShutdown=500
  # With the defaults, a secondary waits for a primary that was cut off for about 14 s, and no write reaches a majority.
  - --setParameter=oplogNetworkTimeoutBufferSeconds=1
  - --setParameter=oplogFetcherSteadyStateMaxFetcherRestarts=0

client:
  shared: true
  supports: [cas, txn, leader]
  modes:
    # Transactions have no linearizable read concern. These write each document that they read, the manual's remedy for
    # stale reads, so any two that touch the same document conflict.
    linearizable: {guarantee: linearizable, at: primary}
    snapshot: {guarantee: snapshot-isolation, at: primary}
    majority: {guarantee: none, role: leader-local, at: primary}
    secondary: {guarantee: none, role: node-local}
  environment: {W: majority}
  command:
    - python3
    - -Ic
    # It speaks OP_MSG itself, so it needs no driver, and nothing retries a write or picks another node.
    - &client |
      import json, os, queue, socket, struct, sys, threading, uuid

      FIXED = {1: 'd', 7: '12s', 8: '?', 9: 'q', 10: '0s', 16: 'i', 17: 'Q', 18: 'q'}
      NOT_WRITABLE_PRIMARY, ALREADY_INITIALIZED, WRITE_CONFLICT = 10107, 23, 112
      W = os.environ.get('W', 'majority')
      W = int(W) if W.isdigit() else W
      # Each client has a thread, with its own connection and session.
      own, printing = threading.local(), threading.Lock()

      def encode(document):
          body = b''
          for name, value in enumerate(document) if isinstance(document, list) else document.items():
              if value is None:
                  kind, data = 10, b''
              elif isinstance(value, str):
                  kind, data = 2, struct.pack('<i', len(value.encode()) + 1) + value.encode() + b'\0'
              elif isinstance(value, uuid.UUID):
                  kind, data = 5, struct.pack('<iB', 16, 4) + value.bytes
              elif isinstance(value, int):
                  kind = 8 if isinstance(value, bool) else 18
                  data = struct.pack('<' + FIXED[kind], value)
              else:
                  kind, data = 4 if isinstance(value, list) else 3, encode(value)
              body += bytes([kind]) + str(name).encode() + b'\0' + data
          return struct.pack('<i', len(body) + 5) + body + b'\0'

      def decode(data):
          document, at = dict(), 4
          while data[at]:
              kind, start = data[at], data.index(0, at + 1) + 1
              name = data[at + 1:start - 1].decode()
              if kind in FIXED:
                  value, = struct.unpack_from('<' + FIXED[kind], data, start)
                  at = start + struct.calcsize('<' + FIXED[kind])
              else:
                  at = start + struct.unpack_from('<i', data, start)[0] + {2: 4, 3: 0, 4: 0, 5: 5}[kind]
                  value = data[start:at]
                  value = value[4:-1].decode() if kind == 2 else value if kind == 5 else decode(value)
              document[name] = list(value.values()) if kind == 4 else None if kind == 10 else value
          return document

      def connect():
          own.stream = own.stream or socket.create_connection(own.address, timeout=30).makefile('rwb')

      def call(database, **command):
          stream, message = own.stream, encode({**command, '$db': database})
          stream.write(struct.pack('<iiiiIB', 21 + len(message), 1, 0, 2013, 0, 0) + message)
          stream.flush()
          size, = struct.unpack('<i', stream.read(4))
          return decode(stream.read(size - 4)[17:])

      def error(code, text):
          return dict(type='error', code=code, text=str(text))

      def read(key, mode):
          local = mode == 'secondary'
          reply = call('minos', find='keys', filter=dict(_id=key), maxTimeMS=5000,
                       readConcern=dict(level='local' if local else mode),
                       **{'$readPreference': dict(mode='secondaryPreferred' if local else 'primary')})
          # A linearizable read reports a failed majority check as a write concern error.
          if not reply['ok'] or 'writeConcernError' in reply:
              return error(11, reply.get('writeConcernError', reply).get('codeName'))
          found = reply['cursor']['firstBatch']
          return dict(type='read_ok', value=found[0].get('v') if found else None)

      def change(request):
          value = {'$literal': request.get('value', request.get('to'))}
          if request['type'] == 'cas':
              value = {'$cond': [{'$eq': [{'$ifNull': ['$v', None]}, {'$literal': request['from']}]}, value, '$v']}
          # The counter makes a mismatch a write, too. A deposed primary would acknowledge a no-op without a majority.
          update = [{'$set': dict(v=value, n={'$add': [{'$ifNull': ['$n', 0]}, 1]})}]
          reply = call('minos', findAndModify='keys', query=dict(_id=request['key']), update=update, upsert=True,
                       writeConcern=dict(w=W, wtimeout=5000))
          if not reply['ok'] or 'writeConcernError' in reply:
              refused = reply.get('code') == NOT_WRITABLE_PRIMARY and 'writeConcernError' not in reply
              return error(11 if refused else 13, reply.get('writeConcernError', reply).get('codeName'))
          if request['type'] == 'cas' and (reply['value'] or dict()).get('v') != request['from']:
              return error(22, 'mismatch')
          return dict(type=request['type'] + '_ok')

      def step(kind, key, argument, mode, **options):
          if kind == 'r' and mode != 'linearizable':
              reply = call('minos', find='keys', filter=dict(_id=key), singleBatch=True, **options)
              return reply, next(iter(reply['cursor']['firstBatch']), None) if reply['ok'] else None
          # An update that changes nothing takes no lock, so a read counts itself.
          update = dict(r={'$inc': dict(n=1)}, w={'$set': dict(v=argument)}, append={'$push': dict(v=argument)},
                        add={'$inc': dict(v=argument)})[kind]
          reply = call('minos', findAndModify='keys', query=dict(_id=key), update=update, upsert=True, new=True, **options)
          return reply, reply.get('value')

      def transact(steps, mode):
          # A secondary runs no transactions, so its reads are separate ones.
          if mode == 'secondary' and all(kind == 'r' for kind, _, _ in steps):
              reads = [read(key, mode) for _, key, _ in steps]
              return next((it for it in reads if it['type'] == 'error'), None) or dict(
                  type='txn_ok', txn=[['r', key, it['value']] for (_, key, _), it in zip(steps, reads)])
          own.number += 1
          session = dict(lsid=dict(id=own.session), txnNumber=own.number, autocommit=False)
          level = dict(linearizable='snapshot', secondary='local').get(mode, mode)
          start, done = dict(startTransaction=True, readConcern=dict(level=level)), []
          for kind, key, argument in steps:
              reply, document = step(kind, key, argument, mode, **session, **(dict() if done else start))
              value = (document or dict()).get('v')
              # Without a commit it has certainly failed, whatever becomes of the abort.
              if not reply['ok'] or kind == 'add' and value < 0:
                  call('admin', abortTransaction=1, writeConcern=dict(w=1), **session)
                  code = 22 if reply['ok'] else 30 if reply.get('code') == WRITE_CONFLICT else 11
                  return error(code, reply.get('codeName', 'negative sum'))
              done.append([kind, key, value if kind == 'r' else argument])
          # A read concern promises something only if the commit waits for a majority.
          reply = call('admin', commitTransaction=1, writeConcern=dict(w='majority', wtimeout=5000), **session)
          if reply['ok'] and 'writeConcernError' not in reply:
              return dict(type='txn_ok', txn=done)
          aborted = 'TransientTransactionError' in reply.get('errorLabels', []) and 'writeConcernError' not in reply
          return error(30 if aborted else 13, reply.get('writeConcernError', reply).get('codeName'))

      def status():
          hello = call('admin', hello=1)
          return dict(type='status_ok', ready=bool(hello.get('isWritablePrimary') or hello.get('secondary')),
                      id=hello.get('me', own.address[0]), leader=hello.get('primary'),
                      term=hello['lastWrite']['opTime']['t'] if 'lastWrite' in hello else 0)

      def handle(request):
          if request['type'] == 'init':
              own.address, own.stream = (request['host'], request['port']), None
              own.session, own.number = uuid.uuid4(), 0
              return dict(type='init_ok')
          try:
              connect()
          except OSError as e:
              return error(11, e)
          try:
              if request['type'] == 'status':
                  return status()
              if request['type'] == 'txn':
                  return transact(request['txn'], request['mode'])
              return read(request['key'], request['mode']) if request['type'] == 'read' else change(request)
          except Exception as e:
              own.stream = None
              return error(13, 'connection lost' if isinstance(e, (OSError, struct.error)) else repr(e))

      def serve(requests):
          for request in iter(requests.get, None):
              line = json.dumps(dict(handle(request), in_reply_to=request['msg_id']))
              with printing:
                  print(line, flush=True)

      def administer(task, *words):
          settings = dict(electionTimeoutMillis=2000, heartbeatIntervalMillis=500)
          if task == 'run':
              return call(words[0], **json.loads(words[1]))
          if task == 'initiate':
              members = [dict(_id=i, host=host) for i, host in enumerate(words[0].split(','))]
              return call('admin', replSetInitiate=dict(_id='minos', members=members, settings=settings))
          old = call('admin', replSetGetConfig=1)['config']
          members = [dict(_id=it['_id'], host=it['host']) for it in old['members'] if it['host'] != words[0]]
          members += [dict(_id=int(words[1]) - 1, host=words[0])] if task == 'add' else []
          return call('admin', replSetReconfig=dict(_id='minos', version=old['version'] + 1, members=members, settings=settings))

      if len(sys.argv) > 3:
          own.address, own.stream = (sys.argv[1], int(sys.argv[2])), None
          connect()
          reply = administer(*sys.argv[3:])
          sys.exit(0 if reply['ok'] or reply['code'] == ALREADY_INITIALIZED else reply['errmsg'])
      clients = dict()
      for request in map(json.loads, sys.stdin):
          client = request['client']
          if request['type'] == 'init':
              clients[client] = queue.SimpleQueue()
              threading.Thread(target=serve, args=[clients[client]], daemon=True).start()
          if request['type'] == 'close':
              clients.pop(client).put(None)
          else:
              clients[client].put(request)
setup: [python3, -Ic, *client, '{host}', '{mongo-port}', initiate, '{endpoints}']

operations:
  step-down:
    at: leader
    command: [python3, -Ic, *client, '{host}', '{mongo-port}', run, admin, '{"replSetStepDown": 5, "secondaryCatchUpPeriodSecs": 2}']
    new-leader: true
  compact:
    command: [python3, -Ic, *client, '{host}', '{mongo-port}', run, minos, '{"compact": "keys", "force": true}']
  checkpoint:
    command: [python3, -Ic, *client, '{host}', '{mongo-port}', run, admin, '{"fsync": 1}']
  # The member keeps its data. The new configuration has the settings of 'setup', which a Compose project may not have.
  remove-member:
    at: follower
    compose: false
    command: [python3, -Ic, *client, '{leader-host}', '{leader-mongo-port}', remove, '{mongo}']
    undo:
      command: [python3, -Ic, *client, '{leader-host}', '{leader-mongo-port}', add, '{mongo}', '{number}']

write-modes:
  majority: {guarantee: durable}
  w1: {guarantee: none, client: {environment: {W: '1'}}}

log:
  crash: ['"s":"F"']
