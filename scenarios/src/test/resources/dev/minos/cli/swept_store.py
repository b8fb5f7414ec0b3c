"""A node with one synced log: swept_store.py HOST PORT DATA IGNORED. It ignores the errors of the call IGNORED."""

import contextlib
import os
import sys
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer

host, port, data, ignored = sys.argv[1:]
values: dict[str, str] = {}
lock = threading.Lock()


@contextlib.contextmanager
def call(name: str) -> Iterator[None]:
    try:
        yield
    except OSError:
        if name != ignored:
            os._exit(1)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        key, _, value = self.path.partition("=")
        with lock:
            if value:
                record = f"\n{key} {value} end".encode()
                with call("write"):
                    while record:
                        record = record[os.write(log, record):]
                with call("fsync"):
                    os.fsync(log)
                values[key] = value
            body = values.get(key, "")
        status = 200 if body or key == "/" else 404
        self.wfile.write(f"HTTP/1.1 {status} -\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())

    do_POST = do_GET


log = os.open(data + "/log", os.O_RDWR | os.O_CREAT | os.O_APPEND)
with call("read"), open(data + "/log") as lines:
    values.update((words[0], words[1]) for words in map(str.split, lines) if words[2:] == ["end"])
with call("fsync"):
    os.fsync(log)
ThreadingTCPServer.allow_reuse_address = True
ThreadingTCPServer.request_queue_size = 64
ThreadingTCPServer((host, int(port)), Handler).serve_forever()
