"""Nodes that share one database, and ask their peers before each write: HTTP PEER PEERS DATABASE HABIT.

With the habit `skips`, a node does without a peer to which it cannot connect. With `waits`, it also gives up a
silent peer, but only after refusing writes for four seconds.
"""
import contextlib
import http.server
import socket
import socketserver
import sqlite3
import sys
import threading
import time

HTTP, PEER, PEERS, DATABASE, HABIT = sys.argv[1:]
LOSSES = []


def address(text):
    host, port = text.split(":")
    return host, int(port)


def query(sql, *values):
    with contextlib.closing(sqlite3.connect(DATABASE, isolation_level=None)) as database:
        database.execute("pragma synchronous = off")
        return database.execute(sql, values).fetchone()


def responds(peer):
    try:
        with socket.create_connection(address(peer), timeout=0.1) as connection:
            connection.settimeout(None if HABIT == "skips" else 0.1)
            return bool(connection.recv(100))
    except OSError:
        return False


class Peer(socketserver.BaseRequestHandler):
    def handle(self):
        self.request.sendall(b"!" * 100)


class Client(http.server.BaseHTTPRequestHandler):
    def respond(self, status, body=b""):
        with contextlib.suppress(OSError):
            self.wfile.write(b"HTTP/1.0 %d X\r\nContent-Length: %d\r\n\r\n%s" % (status, len(body), body))

    def do_GET(self):
        row = query("select value from kv where key = ?", self.path)
        self.respond(200, row[0]) if row else self.respond(404)

    def do_PUT(self):
        value = self.rfile.read(int(self.headers["Content-Length"]))
        if not all([responds(peer) for peer in PEERS.split(",")]) and HABIT == "waits":
            LOSSES.append(time.monotonic())
            if LOSSES[-1] - LOSSES[0] < 4:
                return self.respond(503)
        query("replace into kv values (?, ?)", self.path, value)
        self.respond(200)


query("create table if not exists kv (key primary key, value)")
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.TCPServer.request_queue_size = 64
threading.Thread(target=socketserver.ThreadingTCPServer(address(PEER), Peer).serve_forever, daemon=True).start()
http.server.ThreadingHTTPServer(address(HTTP), Client).serve_forever()
