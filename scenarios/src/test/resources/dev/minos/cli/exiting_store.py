"""One durable node that ends at a chosen moment, in a chosen way. Arguments: ADDRESS DATA WHEN HOW."""
import json
import os
import resource
import signal
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

address, data, when, how = sys.argv[1:]
resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
path, lock, seen = data + "/journal", threading.Lock(), set()


def reach(moment):
    if moment != when:
        return
    for step in how.split("+"):
        if step == "panic":
            print("panic: giving up", flush=True)
        elif step == "worker":
            print("panic: a worker has ended", flush=True)
        elif step == "forget":
            os.truncate(path, 0)
        elif step == "hang":
            threading.Event().wait()
        elif step.startswith("SIG"):
            os.kill(os.getpid(), getattr(signal, step))
        else:
            os._exit(int(step))


def append(key, value):
    if len(value) > 4096:
        reach("large-value")
    if when == "no-room" and os.statvfs(data).f_bavail == 0:
        reach("no-room")
    if "error" in seen and when == "after-error":
        return 500
    try:
        os.write(journal, ("\n" + json.dumps([key, value])).encode())
        os.fsync(journal)
    except OSError:
        seen.add("error")
        reach("error")
        threading.Timer(3, reach, ["after-error"]).start()
        return 500
    values[key] = value
    return 200


class Handler(BaseHTTPRequestHandler):
    def respond(self, status, body=""):
        self.send_response_only(status)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body.encode())

    def do_GET(self):
        with lock:
            if "final-write" in seen and self.path != "/":
                reach("final-read")
            value = "{}" if self.path == "/" else values.get(self.path)
        self.respond(404 if value is None else 200, value or "")

    def do_PUT(self):
        value = self.rfile.read(int(self.headers["Content-Length"])).decode()
        with lock:
            if "error" in seen and "final-" in self.path:
                seen.add("final-write")
            status = append(self.path, value)
        self.respond(status)


values = {}
if os.path.exists(path):
    reach("restart")
    with open(path) as file:
        values.update(json.loads(line) for line in file if line.rstrip().endswith('"]'))
journal = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_APPEND)
signal.signal(signal.SIGCONT, lambda *_: reach("resume"))
signal.signal(signal.SIGTERM, lambda *_: (reach("sigterm"), os._exit(0)))
host, port = address.rsplit(":", 1)
ThreadingHTTPServer((host, int(port)), Handler).serve_forever(0.05)
