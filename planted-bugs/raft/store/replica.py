"""What a node has in every role: its log, the keys that it has applied, and its snapshots."""
import sys
import time
from typing import Any, Callable, NamedTuple

from mistakes import Mistake
from network import Network
from storage import Command, Data, Snapshot, Storage

Result = dict[str, Any]
Reply = Callable[[Result], None]

REFUSED: Result = {"outcome": "refused"}  # the command is in no log, and never will be
UNKNOWN: Result = {"outcome": "unknown"}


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
                result = self.execute(command)
                if self.applied in self.waiting:
                    self.waiting.pop(self.applied)(result)

    def execute(self, command: Command) -> Result:
        key = command["key"]
        if "expected" in command and self.read(key).get("value") != command["expected"]:
            return {**self.read(key), "outcome": "mismatch"}
        if command["value"] is None:
            self.data.pop(key, None)
        else:
            self.data[key] = (command["value"], self.applied)
        return {"outcome": "ok", "version": self.applied}

    def snapshot_if_due(self, keep: int) -> None:
        storage = self.storage
        if storage.snapshot.last + self.settings.snapshot_every <= self.applied <= storage.last:
            log(f"taking a snapshot at index {self.applied}")
            storage.save(Snapshot(self.applied, storage.term_at(self.applied), dict(self.data)), keep)

    def install(self, snapshot: Snapshot) -> None:
        if snapshot.last > self.commit:
            log(f"installing a snapshot at index {snapshot.last}")
            self.storage.save(snapshot, 0)
            self.data = self.mistake.choose("snapshot-merged", dict(snapshot.data), self.data | snapshot.data)
            self.commit = self.applied = snapshot.last
