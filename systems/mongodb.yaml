# yaml-language-server: $schema=system.schema.json
# Tested with MongoDB 8.3 from conda-forge (micromamba create -p DIR -c conda-forge mongodb, with DIR/bin on PATH).
#   ./minos run --system mongodb isolated-leader
# Members replicate on their client port, so links are cut in network namespaces.
name: mongodb
description: A MongoDB replica set; three read concerns, and writes with w=majority and w=1 side by side.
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
  # The default delays every shutdown by 15 s.
  - --setParameter=shutdownTimeoutMillisForSignaledShutdown=500

client:
  supports: [cas, leader]
  modes:
    linearizable: {guarantee: linearizable, at: primary}
    majority: {guarantee: none, role: leader-local, at: primary}
    secondary: {guarantee: none, role: node-local}
  environment: {W: majority}
  command:
    - python3
    - -Ic
    # It speaks OP_MSG itself, so it needs no driver, and nothing retries a write or picks another node.
    - &client |
      import json, os, socket, struct, sys

      FIXED = {1: 'd', 7: '12s', 8: '?', 9: 'q', 10: '0s', 16: 'i', 17: 'Q', 18: 'q'}
      NOT_WRITABLE_PRIMARY, ALREADY_INITIALIZED = 10107, 23
      W = int(os.environ['W']) if os.environ['W'].isdigit() else os.environ['W']
      stream = None

      def encode(document):
          body = b''
          for name, value in enumerate(document) if isinstance(document, list) else document.items():
              if value is None:
                  kind, data = 10, b''
              elif isinstance(value, str):
                  kind, data = 2, struct.pack('<i', len(value.encode()) + 1) + value.encode() + b'\0'
              elif isinstance(value, int):
                  kind = 8 if isinstance(value, bool) else 16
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
          global stream
          stream = stream or socket.create_connection((sys.argv[1], int(sys.argv[2]))).makefile('rwb')

      def call(database, **command):
          message = encode({**command, '$db': database})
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

      def status():
          hello = call('admin', hello=1)
          return dict(type='status_ok', ready=bool(hello.get('isWritablePrimary') or hello.get('secondary')),
                      id=hello.get('me', sys.argv[1]), leader=hello.get('primary'),
                      term=hello['lastWrite']['opTime']['t'] if 'lastWrite' in hello else 0)

      def handle(request):
          global stream
          if request['type'] == 'init':
              return dict(type='init_ok')
          try:
              connect()
          except OSError as e:
              return error(11, e)
          try:
              if request['type'] == 'status':
                  return status()
              return read(request['key'], request['mode']) if request['type'] == 'read' else change(request)
          except (OSError, struct.error):
              stream = None
              return error(13, 'connection lost')

      if len(sys.argv) > 3:
          connect()
          members = [dict(_id=i, host=host) for i, host in enumerate(sys.argv[3].split(','))]
          settings = dict(electionTimeoutMillis=2000, heartbeatIntervalMillis=500)
          reply = call('admin', replSetInitiate=dict(_id='minos', members=members, settings=settings))
          sys.exit(0 if reply['ok'] or reply['code'] == ALREADY_INITIALIZED else reply['errmsg'])
      for request in map(json.loads, sys.stdin):
          print(json.dumps(dict(handle(request), in_reply_to=request['msg_id'])), flush=True)
    - '{host}'
    - '{mongo-port}'
setup: [python3, -Ic, *client, '{host}', '{mongo-port}', '{endpoints}']

write-modes:
  majority: {guarantee: durable}
  w1: {guarantee: none, client: {environment: {W: '1'}}}

log:
  crash: ['"s":"F"']
