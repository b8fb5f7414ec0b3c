"""The HTTP API: `GET /status`, and `POST /read`, `/stale-read` or `/write` with a command as JSON."""
import json

from network import Connection
from replica import Result
from service import Service

STATUS = {"absent": 404, "mismatch": 409, "invalid": 400, "refused": 503, "unknown": 504}


def serve(service: Service, connection: Connection) -> None:
    """Clients send one request at a time on a connection."""
    def reply(result: Result) -> None:
        text = json.dumps(result).encode()
        service.network.write(connection, b"HTTP/1.1 %d \r\nContent-Length: %d\r\n\r\n%s" % (
            STATUS.get(result.get("outcome", ""), 200), len(text), text))

    head, separator, body = connection.received.partition(b"\r\n\r\n")
    if not separator:
        return
    try:
        if len(body) < int(head.lower().partition(b"\ncontent-length:")[2].partition(b"\r")[0] or 0):
            return
        path = head.split(b" ", 2)[1]
        command = json.loads(body or "null")
    except (ValueError, IndexError):
        path, command = bytearray(), None
    connection.received.clear()
    has_key = isinstance(command, dict) and isinstance(command.get("key"), str)
    if path == b"/status":
        reply(service.status())
    elif has_key and path == b"/stale-read":
        reply(service.replica.read(command["key"]))
    elif has_key and path == (b"/write" if "value" in command else b"/read"):
        service.submit(command, reply)
    else:
        reply({"outcome": "invalid"})
