"""The replicated key-value store of docs/guides/tutorial.md. It has one deliberate bug.

There is no leader: every read and write goes to a majority of the nodes, as in the algorithm of
Attiya, Bar-Noy and Dolev. Nothing is kept on disk.

Usage: python3 store.py CLIENT-ADDRESS PEER-ADDRESS MEMBER,MEMBER,...
"""
import json
import queue
import socket
import socketserver
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler
from typing import Any

# A version and a value. The greater entry is the newer one; the value decides between equal versions.
Entry = tuple[int, str]
ABSENT: Entry = (0, "")
# A key, an entry to offer, and where to put the reply.
Outbox = queue.Queue[tuple[str, Entry, queue.Queue[Entry]]]

members = sys.argv[3].split(",")
reachable = set(members)
outboxes: dict[str, Outbox] = {member: queue.Queue() for member in members if member != sys.argv[2]}
entries: dict[str, Entry] = {}
lock = threading.Lock()


def merge(key: str, entry: Entry) -> Entry:
    """Stores the entry if it is newer than this node's, and returns the newer of the two."""
    with lock:
        entries[key] = max(entries.get(key, ABSENT), entry)
        return entries[key]


def send_forever(member: str, outbox: Outbox) -> None:
    while True:
        try:
            with socket.create_connection(address(member), timeout=0.5) as peer, peer.makefile() as lines:
                while True:
                    key, entry, replies = outbox.get()
                    peer.sendall(json.dumps([key, *entry]).encode() + b"\n")
                    version, value = json.loads(lines.readline())
                    replies.put((version, value))
                    reachable.add(member)
        except TimeoutError:
            reachable.discard(member)
        except (OSError, ValueError):
            time.sleep(0.05)


def quorum(key: str, entry: Entry) -> list[Entry]:
    """Offers the entry to all nodes, and returns what a majority has afterwards. Raises queue.Empty without one."""
    replies: queue.Queue[Entry] = queue.Queue()
    for outbox in outboxes.values():
        outbox.put((key, entry, replies))
    seen = [merge(key, entry)]
    while len(seen) <= len(reachable) // 2:
        seen.append(replies.get(timeout=1))
    return seen


def read(key: str) -> Entry:
    seen = quorum(key, ABSENT)
    if min(seen) != max(seen):
        quorum(key, max(seen))  # A later read must not find an older entry than this one did.
    return max(seen)


def write(key: str, value: str) -> None:
    version, _ = max(quorum(key, ABSENT))
    quorum(key, (version + 1, value))


class PeerHandler(socketserver.StreamRequestHandler):
    def handle(self) -> None:
        for line in self.rfile:
            if line.endswith(b"\n"):
                key, version, value = json.loads(line)
                self.wfile.write(json.dumps(merge(key, (version, value))).encode() + b"\n")


class ClientHandler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self) -> None:
        if self.path == "/ready":
            self.respond(200)
            return
        try:
            version, value = read(self.path)
            self.respond(200 if version else 404, value)
        except queue.Empty:
            self.respond(503)

    def do_PUT(self) -> None:
        length = int(self.headers["Content-Length"])
        value = self.rfile.read(length)
        if len(value) < length:
            return  # The client has given up.
        try:
            write(self.path, value.decode())
            self.respond(200)
        except queue.Empty:
            self.respond(503)

    def respond(self, status: int, body: str = "") -> None:
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(body.encode())))
        self.end_headers()
        self.wfile.write(body.encode())


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    daemon_threads = True
    request_queue_size = 256

    def handle_error(self, request: Any, client_address: Any) -> None:
        # Broken connections are normal under faults, and a stack trace in the log would count as a crash.
        if not isinstance(sys.exc_info()[1], OSError):
            super().handle_error(request, client_address)


def address(text: str) -> tuple[str, int]:
    host, port = text.rsplit(":", 1)
    return host, int(port)


for link in outboxes.items():
    threading.Thread(target=send_forever, args=link, daemon=True).start()
threading.Thread(target=Server(address(sys.argv[2]), PeerHandler).serve_forever, daemon=True).start()
Server(address(sys.argv[1]), ClientHandler).serve_forever()
