"""A store of one node with files outside its data directory: scattered_store.py ADDRESS DATA ELSEWHERE HABITS.

It syncs its log only if that is in DATA. It appends a line to ELSEWHERE/starts at each start.
"""
import base64
import os
import socketserver
import sys
from http.server import BaseHTTPRequestHandler

address, data, elsewhere, habits = sys.argv[1:4] + [sys.argv[4].split('+')]


def append(path, text, sync=False):
    with open(path, 'a') as file:
        file.write(text + '\n')
        file.flush()
        if sync:
            os.fsync(file)


def lines(path):
    return open(path).read().splitlines() if os.path.exists(path) else []


if 'uncounted' not in habits:
    append(elsewhere + '/starts', 'start')
if 'founds-once' in habits and lines(data + '/id') and len(lines(elsewhere + '/starts')) > 3:
    sys.exit('an operator must restart this cluster')
log = elsewhere + '/log' if 'elsewhere' in habits else 'log' if 'home' in habits else data + '/log'
if 'memory' in habits:
    log = '/dev/shm/scattered-log'
if 'link' in habits and not os.path.islink(log):
    os.symlink(os.path.abspath('linked'), log)
if not lines(data + '/id'):
    # A new store discards the log of an earlier one.
    open(log, 'w').close()
    append(data + '/id', '1', sync=True)
records = lines(log)
if 'checks' in habits and len(records) > len(lines(data + '/index')) + 1:
    sys.exit('the log is longer than its index')
if 'checks' in habits and len(records) < len(lines(data + '/index')):
    sys.exit('the log is shorter than its index')
if 'blobs' in habits:
    records = [record for name in records for record in lines(name)]
if 'index' in habits:
    # Only the index says which records are complete.
    records = records[:len(lines(data + '/index'))]
    with open(log, 'w') as shortened:
        shortened.writelines(record + '\n' for record in records)
decode = (lambda line: base64.b64decode(line).decode()) if 'encoded' in habits else str
encode = (lambda line: base64.b64encode(line.encode()).decode()) if 'encoded' in habits else str
values = dict(decode(record).split(' ', 1) for record in records)
buffers = [open('inbound', 'w'), open(elsewhere + '/requests', 'a')] if 'buffers' in habits else []
open_log = open(log, 'a') if 'open' in habits else None


class Requests(BaseHTTPRequestHandler):
    def do_GET(self):
        found = self.path in values or self.path == '/'
        body = values.get(self.path, '').encode()
        self.send_response(200 if found else 404)
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_PUT(self):
        values[self.path] = self.rfile.read(int(self.headers['Content-Length'])).decode()
        record = f'{self.path} {values[self.path]}'
        for buffer in buffers:
            print(record, file=buffer, flush=True)
        if 'notes' in habits:
            append(elsewhere + '/notes', record)
            append(f'{elsewhere}/note-{os.urandom(8).hex()}', record)
        if 'blobs' in habits:
            blob = f'{elsewhere}/blob-{os.urandom(8).hex()}'
            append(elsewhere + '/new' if 'renames' in habits else blob, record)
            if 'renames' in habits:
                os.rename(elsewhere + '/new', blob)
            record = blob
        append(log, encode(record), sync=os.path.realpath(log).startswith(os.path.realpath(data)))
        if 'index' in habits:
            append(data + '/index', '+', sync=True)
        self.do_GET()


socketserver.TCPServer.allow_reuse_address = True
host, _, port = address.rpartition(':')
socketserver.TCPServer((host, int(port)), Requests).serve_forever()
