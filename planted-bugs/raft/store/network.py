"""Non-blocking sockets for one thread. Nothing is sent before `flush`, so that the caller can sync first."""
import json
import select
import socket
import time
from typing import Any, Callable

Message = dict[str, Any]
Address = tuple[str, int]
Reader = Callable[["Connection"], None]

MAX_UNSENT_BYTES = 4 << 20
RECONNECT_SECONDS = 0.02


def address(text: str) -> Address:
    host, _, port = text.rpartition(":")
    return host, int(port)


def members(text: str) -> dict[str, Address]:
    return {name: address(place) for name, place in (member.split("=") for member in text.split(","))}


class Connection:
    def __init__(self, sock: socket.socket, reader: Reader) -> None:
        sock.setblocking(False)
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.sock = sock
        self.reader = reader
        self.received = bytearray()
        self.unsent = bytearray()
        self.blocked = self.closed = False


class Network:
    """A node sends to each peer on a connection of its own, as JSON lines. Messages can be lost."""

    def __init__(self, peers: dict[str, Address]) -> None:
        self.peers = peers
        self.poll = select.epoll()
        self.listeners: dict[int, tuple[socket.socket, Reader]] = {}
        self.connections: dict[int, Connection] = {}
        self.to_flush: set[Connection] = set()
        self.links: dict[str, tuple[Connection, float]] = {}

    def listen(self, address: Address, reader: Reader) -> None:
        sock = socket.create_server(address, backlog=512)
        sock.setblocking(False)
        self.listeners[sock.fileno()] = (sock, reader)
        self.poll.register(sock, select.EPOLLIN)

    def listen_to_peers(self, address: Address, handle: Callable[[Message], None]) -> None:
        def read(connection: Connection) -> None:
            *lines, connection.received = connection.received.split(b"\n")
            for line in lines:
                handle(json.loads(line))

        self.listen(address, read)

    def link(self, peer: str) -> Connection:
        link, opened = self.links.get(peer, (None, 0.0))
        if link is None or (link.closed and time.monotonic() > opened + RECONNECT_SECONDS):
            link = self.adopt(socket.socket(), lambda connection: connection.received.clear())
            link.sock.connect_ex(self.peers[peer])
            self.links[peer] = (link, time.monotonic())
        return link

    def send(self, peer: str, message: Message) -> None:
        link = self.link(peer)
        if len(link.unsent) < MAX_UNSENT_BYTES:
            self.write(link, json.dumps(message, separators=(",", ":")).encode() + b"\n")

    def write(self, connection: Connection, data: bytes) -> None:
        if not connection.closed:
            connection.unsent += data
            self.to_flush.add(connection)

    def flush(self) -> None:
        while self.to_flush:
            connection = self.to_flush.pop()
            try:
                del connection.unsent[:connection.sock.send(connection.unsent)]
            except BlockingIOError:
                pass
            except OSError:
                self.close(connection)
                continue
            if connection.blocked != bool(connection.unsent):
                connection.blocked = not connection.blocked
                self.poll.modify(connection.sock, select.EPOLLIN | (select.EPOLLOUT if connection.blocked else 0))

    def receive(self, seconds: float) -> None:
        # Links stay open while unused: a connection cannot be made once either direction is cut.
        for peer in self.peers:
            self.link(peer)
        for descriptor, events in self.poll.poll(max(0.0, seconds)):
            if descriptor in self.listeners:
                self.accept(*self.listeners[descriptor])
            elif connection := self.connections.get(descriptor):
                if events & select.EPOLLOUT:
                    self.to_flush.add(connection)
                if events != select.EPOLLOUT:
                    self.read(connection)

    def accept(self, listener: socket.socket, reader: Reader) -> None:
        try:
            while True:
                self.adopt(listener.accept()[0], reader)
        except (BlockingIOError, ConnectionError):
            pass

    def adopt(self, sock: socket.socket, reader: Reader) -> Connection:
        connection = self.connections[sock.fileno()] = Connection(sock, reader)
        self.poll.register(sock, select.EPOLLIN)
        return connection

    def read(self, connection: Connection) -> None:
        try:
            data = connection.sock.recv(1 << 16)
        except BlockingIOError:
            return
        except OSError:
            data = b""
        if data:
            connection.received += data
            connection.reader(connection)
        else:
            self.close(connection)

    def close(self, connection: Connection) -> None:
        connection.closed = True
        self.to_flush.discard(connection)
        del self.connections[connection.sock.fileno()]
        connection.sock.close()
