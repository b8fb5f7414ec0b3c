"""What a node has in every role: its log, the keys that it has applied, and its snapshots."""
import sys
import time
from typing import Any, Callable, NamedTuple

from mistakes import Mistake
from network import Network
from storage import Clients, Command, Data, Snapshot, Storage

Result = dict[str, Any]
Reply = Callable[[Result], None]

REFUSED: Result = {"outcome": "refused"}  # the command is in no log, and never will be
UNKNOWN: Result = {"outcome": "unknown"}
# These mistakes are no part of the measured benchmark, so ../mistakes.tsv does not list them.
TABLE_MISTAKES = ["table-checked-at-proposal", "table-only-on-leader", "table-not-in-snapshot", "table-goes-back"]


class Settings(NamedTuple):
    name: str
    peers: list[str]
    min_timeout: float
    max_timeout: float
    snapshot_every: int

    @property
    def heartbeat(self) -> float:
        return self.min_timeout / 4

    @property
    def quorum(self) -> int:
        return (len(self.peers) + 1) // 2 + 1


def log(text: str, level: str = "INFO") -> None:
    now = time.time()
    sys.stderr.write(f"{time.strftime('%H:%M:%S', time.gmtime(now))}.{int(now % 1 * 1000):03} {level} {text}\n")


class Replica:
    def __init__(self, settings: Settings, storage: Storage, network: Network, mistake: Mistake) -> None:
        self.settings = settings
        self.storage = storage
        self.network = network
        self.mistake = mistake
        self.data: Data = dict(storage.snapshot.data)
        self.clients: Clients = dict(storage.snapshot.clients)
        self.applied = storage.snapshot.last
        self.commit = mistake.choose("restart-applies-whole-log", self.applied, storage.last)
        self.waiting: dict[int, Reply] = {}  # by index; only a leader has any

    def send(self, peer: str, kind: str, **fields: object) -> None:
        self.network.send(peer, {"kind": kind, "from": self.settings.name, "term": self.storage.term, **fields})

    def read(self, key: str) -> Result:
        if key not in self.data:
            return {"outcome": "absent"}
        return {"outcome": "ok", "value": self.data[key][0], "version": self.data[key][1]}

    def apply_committed(self) -> None:
        for _, command in self.storage.between(self.applied, self.commit):
            self.applied += 1
            if command:
                result = self.execute_once(command)
                if self.applied in self.waiting:
                    self.waiting.pop(self.applied)(result)

    def recall(self, command: Command) -> Result | None:
        """Returns the result of a command that has been applied. Nobody waits for that of an older one."""
        sequence, result = self.clients.get(command.get("client", ""), (0, UNKNOWN))
        return None if command.get("sequence", 1) > sequence else result if command["sequence"] == sequence else UNKNOWN

    def execute_once(self, command: Command) -> Result:
        recalled = self.mistake.choose("table-checked-at-proposal", self.recall(command), None)
        result = recalled or self.execute(command)
        records = self.mistake.choose("table-goes-back", recalled is None, True)
        if "client" in command and records and self.mistake.choose("table-only-on-leader", True, bool(self.waiting)):
            self.clients[command["client"]] = (command["sequence"], result)
        return result

    def execute(self, command: Command) -> Result:
        key = command["key"]
        if "expected" in command and self.read(key).get("value") != command["expected"]:
            return {**self.read(key), "outcome": "mismatch"}
        if command["value"] is None:
            self.data.pop(key, None)
        else:
            start = self.read(key).get("value", "") if "append" in command else None
            self.data[key] = (command["value"] if start is None else start + command["value"], self.applied)
        return {"outcome": "ok", "version": self.applied}

    def snapshot_if_due(self, keep: int) -> None:
        storage = self.storage
        if storage.snapshot.last + self.settings.snapshot_every <= self.applied <= storage.last:
            log(f"taking a snapshot at index {self.applied}")
            clients = {} if self.mistake.made("table-not-in-snapshot") else dict(self.clients)
            storage.save(Snapshot(self.applied, storage.term_at(self.applied), dict(self.data), clients), keep)

    def install(self, snapshot: Snapshot) -> None:
        if snapshot.last > self.commit:
            log(f"installing a snapshot at index {snapshot.last}")
            self.storage.save(snapshot, 0)
            self.data = self.mistake.choose("snapshot-merged", dict(snapshot.data), self.data | snapshot.data)
            self.clients = dict(snapshot.clients)
            self.commit = self.applied = snapshot.last
