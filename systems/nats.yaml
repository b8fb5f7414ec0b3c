# yaml-language-server: $schema=system.schema.json
# Tested with NATS 2.9.10 from Debian (apt install nats-server). The client below needs only Python 3.
#   ./minos run --system nats isolated-leader log membership
name: nats
max-value: 1000KiB
description: A NATS JetStream stream with three replicas, as a key-value bucket and as logs; reads go to the stream's leader or to any replica.
# The stream needs two of its three replicas, however many servers there are. JetStream syncs only every two minutes
# (manual, "Syncing data to disk").
promises: {tolerates: 1, survives: [failover, crash]}
driver: process
compose: {store: nats, port: 4222, other-ports: {cluster: 6222}, membership: false}
nodes: 3
network: namespace
ports: {client: nats, peer: cluster}
peers: {each: 'nats://{cluster}'}
path: [/usr/sbin]
files:
  # Only the system account may remove a server. Clients without a login use the global account.
  nats.conf: |
    accounts { $SYS { users = [ { user: admin, password: admin } ] } }
# JetStream bars the name of a removed server (nats-server, pull request 6815), so each empty disk gets a new one.
init: [sh, -c, 'echo "server_name: {id}-$(date +%s%N)" >> nats.conf']
command: [nats-server, --config, nats.conf, --addr, '{host}', --port, '{nats-port}', --jetstream, --store_dir, '{data}',
          --cluster_name, minos, --cluster, 'nats://{cluster}', --routes, '{peers}']

client:
  supports: [cas, delete, log, leader, members]
  modes:
    # Any node passes these reads, and all writes, on to the leader.
    leader: {guarantee: none, role: leader-local}
    # The replicas form a queue group, so any of them may respond, whichever node the client talks to.
    direct: {guarantee: none}
  command:
    - python3
    - -c
    - &client |
      import base64, json, os, socket, sys, time, uuid

      STREAM, KEYS, API = 'KV_minos', '$KV.minos.', '$JS.API.'
      # 10164 says that another write of the key is in flight. The leader responds with it instead of proposing the message
      # (nats-server, checkMsgHeadersPreClusteredProposal), so it is definite, but it says nothing about the value.
      NO_MESSAGE, WRONG_SEQUENCE = [10037], [10071, 10164]
      NODES = set(['n1', 'n2', 'n3'])
      INBOX = '_INBOX.' + uuid.uuid4().hex
      link = server = account = None


      class Refused(Exception):
          """A Maelstrom error code and its text."""


      def ask(subject, body='', header='', patience=None):
          """Sends one request, once, and returns the headers and the body of its response."""
          global link, connection, server
          if link is None:
              try:
                  connection = socket.create_connection((sys.argv[1], int(sys.argv[2])))
              except OSError as error:
                  raise Refused(11, str(error))
              link = connection.makefile('rwb')
              server = json.loads(link.readline()[len('INFO'):] or '{}').get('server_name')
              user, password = account or (os.environ.get('MINOS_USER'), os.environ.get('MINOS_PASSWORD'))
              login = dict([('user', user), ('pass', password)] if user else [('auth_token', password)] if password else [])
              link.write(b'CONNECT %s\r\n' % json.dumps(dict(login, verbose=False, headers=True, no_responders=True)).encode())
              link.write(b'SUB %s.* 1\r\n' % INBOX.encode())
          connection.settimeout(patience)
          reply = (INBOX + '.' + uuid.uuid4().hex).encode()
          head = ('NATS/1.0\r\n' + header + '\r\n\r\n').encode() if header else b''
          whole = head + body.encode()
          route = subject.encode() + b' ' + reply
          start = b'HPUB %s %d' % (route, len(head)) if head else b'PUB ' + route
          link.write(b'%s %d\r\n%s\r\n' % (start, len(whole), whole))
          link.flush()
          while True:
              words = link.readline().split()
              if not words or words[0] == b'-ERR':
                  raise ConnectionError(b' '.join(words[1:]).decode() or 'the server closed the connection')
              if words[0] == b'PING':
                  link.write(b'PONG\r\n')
                  link.flush()
              if words[0] in (b'MSG', b'HMSG'):
                  data = link.read(int(words[-1]) + 2)[:-2].decode()
                  split = int(words[-2]) if words[0] == b'HMSG' else 0
                  if words[1] == reply and data.startswith('NATS/1.0 503', 0, split):
                      raise Refused(11, 'no responders')
                  if words[1] == reply:
                      return data[:split], data[split:]


      def call(subject, body='', header='', patience=None, expected=()):
          """The JSON response, or None for an expected error. Any other error is indeterminate."""
          response = json.loads(ask(subject, body, header, patience)[1])
          if 'error' not in response:
              return response
          if response['error'].get('err_code') in expected:
              return None
          raise Refused(13, json.dumps(response['error']))


      def fetch(mode, **query):
          """The sequence number and the body of a message, or 0 and None. A deleted key has an empty body."""
          if mode != 'direct':
              found = call(API + 'STREAM.MSG.GET.' + STREAM, json.dumps(query), expected=NO_MESSAGE)
              if found is None:
                  return 0, None
              return found['message']['seq'], base64.b64decode(found['message'].get('data', '')).decode() or None
          subject = API + 'DIRECT.GET.' + STREAM
          head, value = ask(subject + '.' + query['last_by_subj']) if 'last_by_subj' in query else ask(subject, json.dumps(query))
          if head.startswith('NATS/1.0 404'):
              return 0, None
          if head.startswith('NATS/1.0 '):
              raise Refused(13, head.strip())
          return int(head.split('Nats-Sequence:')[1].split()[0]), value or None


      def cas(key, request):
          """JetStream compares sequence numbers, so a mismatch is a read at the leader, and may be as stale as one."""
          for _ in range(3):
              sequence, value = fetch('leader', last_by_subj=key)
              if value != request['from']:
                  raise Refused(22, 'mismatch')
              if call(key, request['to'], 'Nats-Expected-Last-Subject-Sequence: %d' % sequence, expected=WRONG_SEQUENCE):
                  return
          raise Refused(14, 'the sequence number kept changing')


      def poll(key, offset, mode):
          """Each message takes a request, so a poll returns what it has after 0.1 s."""
          log, deadline = [], time.monotonic() + 0.1
          while not log or time.monotonic() < deadline:
              sequence, message = fetch(mode, next_by_subj=KEYS + key.encode().hex() + '.*', seq=offset)
              if not sequence:
                  break
              log.append([sequence, int(message)])
              offset = sequence + 1
          return log


      def replicas():
          """Whether each server of the stream has caught up, by name."""
          cluster = call(API + 'STREAM.INFO.' + STREAM, patience=0.7).get('cluster', dict())
          if not cluster.get('leader'):
              raise Refused(11, 'the stream has no leader')
          return dict([(one['name'], one['current']) for one in cluster.get('replicas', [])] + [(cluster['leader'], True)])


      def remove(name):
          """Removes a server from JetStream, which gives its replica to the next server that joins."""
          global link, account
          if not all(current for other, current in replicas().items() if other != name):
              raise Refused(11, 'another replica lags')
          link, account = None, ('admin', 'admin')
          try:
              # The leader of the metadata reassigns the replica, so it must outlast the removal.
              if call('$SYS.REQ.SERVER.PING.JSZ', patience=0.7)['data'].get('meta_cluster', dict()).get('leader', name) == name:
                  call(API + 'META.LEADER.STEPDOWN', patience=1)
              else:
                  peer = dict(peer=name, peer_id=name.partition('peerID: ')[2].rstrip(')'))
                  call(API + 'SERVER.REMOVE', json.dumps(peer), patience=1)
          finally:
              link = account = None


      def handle(request):
          kind, key = request['type'], KEYS + request.get('key', '').encode().hex()
          if kind == 'status':
              cluster = call(API + 'STREAM.INFO.' + STREAM, patience=0.7).get('cluster', dict(leader=server))
              # A replica that lags is not ready, so one that never catches up fails the run.
              current = all(one['current'] for one in cluster.get('replicas', []) if one['name'] == server)
              ready = bool(cluster.get('leader')) and current
              return dict(id=server, leader=cluster.get('leader'), ready=ready)
          if kind == 'members':
              members = dict((name.split('-')[0], name) for name in replicas())
              # A restarted leader knows an absent server only as "Server name unknown at this time (peerID: ID)".
              unnamed, absent = set(members) - NODES, NODES - set(members)
              if len(unnamed) == len(absent) == 1:
                  members[absent.pop()] = members.pop(unnamed.pop())
              return dict(members=members)
          if kind == 'remove':
              remove(request['member'])
          if kind == 'read':
              return dict(value=fetch(request['mode'], last_by_subj=key)[1])
          if kind == 'send':
              # Logs use the bucket's stream, so faults aim at one leader. That stream keeps one message for each subject.
              return dict(offset=call(key + '.' + uuid.uuid4().hex, str(request['msg']))['seq'])
          if kind == 'poll':
              return dict(msgs=dict((log, poll(log, offset, request['mode'])) for log, offset in request['offsets'].items()))
          if kind == 'cas':
              cas(key, request)
          if kind == 'write':
              call(key, request['value'])
          if kind == 'delete':
              call(key, header='KV-Operation: DEL')
          return dict()


      # Only the setup creates the bucket: a client that did would hide its loss.
      if sys.argv[3:4] == ['setup']:
          try:
              call(API + 'STREAM.CREATE.' + STREAM, patience=2, body=json.dumps(dict(
                  name=STREAM, subjects=[KEYS + '>'], num_replicas=min(3, len(sys.argv[4].split(','))), storage='file',
                  max_msgs_per_subject=1, discard='new', allow_direct=True, allow_rollup_hdrs=True, deny_delete=True)))
          except (Refused, OSError) as error:
              sys.exit('JetStream did not create the stream: %s' % error.args[-1])
          sys.exit()
      for request in map(json.loads, sys.stdin):
          try:
              response = dict(handle(request), type=request['type'] + '_ok')
          except Refused as error:
              response = dict(type='error', code=error.args[0], text=error.args[1])
          except OSError as error:
              link, response = None, dict(type='error', code=13, text=str(error))
          print(json.dumps(dict(response, in_reply_to=request['msg_id'])), flush=True)
    - '{host}'
    - '{nats-port}'
setup: [python3, -c, *client, '{host}', '{nats-port}', setup, '{endpoints}']
