# PySyncObj, a Raft library for Python: a replicated dictionary, served over HTTP by the program below.
# Its nodes keep their log and their snapshot on disk. Debian has it as python3-pysyncobj.
#   ./minos run --system pysyncobj isolated-leader
name: pysyncobj
description: A dictionary replicated by PySyncObj; consistent reads go through its log, stale ones do not.
# With a journal file, it is held to the promises of Raft.
# After a partition, a node may need more than 10 s to connect again.
promises: {serves: majority, survives: [failover, crash, power-failure], recover-within: 30s}
network: namespace
peers: {each: '{raft}', separator: ' '}
program: /usr/bin/python3
requires: [/usr/bin/python3, -c, 'import pysyncobj']
election-timeout: {default: 400ms..1400ms}
command:
  - /usr/bin/python3
  - -c
  - |
    import json, sys
    from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
    from urllib.parse import unquote
    from pysyncobj import FAIL_REASON, SyncObj, SyncObjConf, SyncObjException, replicated
    from pysyncobj.batteries import ReplDict

    class Store(ReplDict):
        @replicated
        def read(self, key):
            return self.get(key)

    http, raft, data, peers = sys.argv[1:5]
    least, most = map(float, sys.argv[5:])
    store = Store()
    node = SyncObj(raft, [peer for peer in peers.split() if peer != raft], consumers=[store], conf=SyncObjConf(
        journalFile=data + '/journal', fullDumpFile=data + '/dump', commandsWaitLeader=False,
        autoTickPeriod=0.01, connectionRetryTime=0.5, raftMinTimeout=least, raftMaxTimeout=most,
        appendEntriesPeriod=min(0.1, least / 4), connectionTimeout=max(3.5, most)))
    THROUGH_THE_LOG = {'sync': True, 'timeout': 5}
    BEFORE_THE_LOG = {FAIL_REASON.QUEUE_FULL, FAIL_REASON.MISSING_LEADER}

    class Handler(BaseHTTPRequestHandler):
        protocol_version = 'HTTP/1.1'

        def do(self, request):
            try:
                value = request(unquote(self.path.partition('?')[0].rpartition('/')[2]))
                self.answer(404 if value is None and self.command == 'GET' else 200, value)
            except SyncObjException as e:
                if e.errorCode in BEFORE_THE_LOG:
                    self.answer(503, 'not appended: ' + str(e.errorCode))
                else:
                    self.answer(504, str(e.errorCode))

        def answer(self, status, value):
            body = json.dumps(value).encode()
            self.send_response(status)
            self.send_header('Content-Length', str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def do_GET(self):
            if self.path == '/status':
                status = node.getStatus()
                self.answer(200, {name: str(status[name]) for name in
                    ('leader', 'raft_term', 'commit_idx', 'last_applied')} | {'ready': node.isReady()})
            else:
                stale = self.path.endswith('?stale')
                self.do(store.get if stale else lambda key: store.read(key, **THROUGH_THE_LOG))

        def do_PUT(self):
            value = self.rfile.read(int(self.headers['Content-Length'])).decode()
            self.do(lambda key: store.set(key, value, **THROUGH_THE_LOG))

        def do_DELETE(self):
            self.do(lambda key: store.pop(key, **THROUGH_THE_LOG))

        def log_message(self, *words):
            pass

    host, port = http.split(':')
    ThreadingHTTPServer((host, int(port)), Handler).serve_forever()
  - '{http}'
  - '{raft}'
  - '{data}'
  - '{peers}'
  - '{election-min-s}'
  - '{election-max-s}'

status:
  get: /status
  where: {/ready: 'true'}
  id: '{raft}'
  leader: /leader
  term: /raft_term
  commit: /commit_idx
  applied: /last_applied

requests:
  read:
    consistent:
      get: /key/{key|url}
      answers: &found
        - {status: 200, means: ok, value: ''}
        - {status: 404, means: absent}
    stale: {get: '/key/{key|url}?stale', answers: *found}
  write: {put: '/key/{key|url}', body: '{value}', answers: &done [{status: 200, means: ok}]}
  delete: {delete: '/key/{key|url}', answers: *done}

errors:
  # No leader was known, or the queue was full: nothing was appended to the log.
  - {status: 503, contains: not appended, means: fail}
