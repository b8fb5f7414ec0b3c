"""A node that survives any damage: it keeps one file, accepts its peers' connections and is always ready."""
import contextlib
import http.server
import os
import pathlib
import socket
import sys
import threading


class Ready(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Length", "2")
        self.end_headers()
        self.wfile.write(b"{}")

    def do_PUT(self):
        # So many writes that a disk which fails one in five fails some of them.
        with contextlib.suppress(OSError), open(pathlib.Path(data, "log"), "ab", buffering=0) as file:
            for _ in range(100):
                file.write(bytes(4096))
            os.fsync(file.fileno())
        self.do_GET()


class Server(http.server.ThreadingHTTPServer):
    def server_bind(self):
        # The inherited method looks up the host's name.
        self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.socket.bind(self.server_address)


def listen(address):
    host, port = address.rsplit(":", 1)
    return Server((host, int(port)), Ready)


data, client, peer = sys.argv[1:]
with open(pathlib.Path(data, "log"), "ab") as log:
    log.write(os.urandom(100_000))
    log.flush()
    os.fsync(log.fileno())
threading.Thread(target=listen(peer).serve_forever, daemon=True).start()
listen(client).serve_forever()
