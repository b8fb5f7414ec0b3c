"""A shard on disk: each `N.table` is a checkpoint of what changed since the one before, and `N.log` has the rest.

It assumes that a change to a directory is durable only after that directory's fsync.
"""
import json
import os
from typing import Any

from files import framed, log, read, rename, sync_directory, write
from mistakes import Mistake

# Maps "data", "prepared" or "decided" to changed entries, of which None is a deleted one.
Record = dict[str, dict[str, Any]]

CLEAN = "clean"
BUFFER_BYTES = 64 << 10
MAX_LOG_BYTES = 8 << 20
MAX_TABLES = 8


class Storage:
    def __init__(self, directory: str, checkpoint_every: int, mistake: Mistake) -> None:
        self.directory = directory
        self.checkpoint_every = checkpoint_every
        self.mistake = mistake
        self.data: dict[str, str] = {}
        # By transaction: what this shard has voted for, and the shards of each commit that this node has decided.
        self.prepared: dict[str, dict[str, Any]] = {}
        self.decided: dict[str, list[str]] = {}
        self.changed: dict[str, str | None] = {}
        self.unwritten: list[bytes] = []
        self.needs_fsync = False
        self.number = 1
        self.writes = 0
        self.recover()
        self.file = open(self.path(self.numbered("log")), "ab")
        log(f"recovered {len(self.data)} keys and {len(self.prepared)} prepared transactions")

    def path(self, name: str) -> str:
        return f"{self.directory}/{name}"

    def numbered(self, kind: str) -> str:
        return f"{self.number:08}.{kind}"

    def names(self, suffix: str) -> list[str]:
        return sorted(name for name in os.listdir(self.directory) if name.endswith(suffix))

    def replace(self, name: str, data: bytes) -> None:
        write(self.path(name + ".tmp"), data)
        rename(self.path(name + ".tmp"), self.path(name))

    def combined(self, tables: list[str]) -> dict[str, Any]:
        """Each table lists all open transactions, so only the data accumulates."""
        data: dict[str, str | None] = {}
        table: dict[str, Any] = {"log": 1}
        for name in tables:
            try:
                table = json.loads(read(self.path(name)))
            except ValueError as error:
                raise OSError(f"{name} is damaged") from error
            data.update(table["data"])
        return {**table, "data": data}

    def recover(self) -> None:
        os.makedirs(self.directory, exist_ok=True)
        # The previous process may have been killed between a rename and its fsync.
        sync_directory(self.directory)
        table = self.combined(self.names(".table"))
        self.number = max([table.pop("log"), *(int(name.removesuffix(".log")) for name in self.names(".log"))])
        self.apply(table)
        self.changed, self.writes = {}, 0
        name, valid = self.numbered("log"), b""
        if self.names(CLEAN):
            if not self.mistake.made("clean-marker-kept"):
                os.unlink(self.path(CLEAN))
        elif self.names(name):
            valid = self.replay(read(self.path(name)))
        # Pages whose fsync failed can still be read, but reach the disk only if they are written again.
        self.replace(name, valid)

    def replay(self, data: bytes) -> bytes:
        """Returns the part before the first torn record."""
        end = 0
        for line in data.splitlines(keepends=True):
            record = line.partition(b" ")[2][:-1]
            if line != framed(record):
                break
            if len(record) > BUFFER_BYTES and self.mistake.made("large-record-ends-replay"):
                break
            self.apply(json.loads(record))
            end += len(line)
        return data[:end]

    def apply(self, record: Record) -> None:
        state: Record = {"data": self.data, "prepared": self.prepared, "decided": self.decided}
        for part, changes in record.items():
            for key, value in changes.items():
                if value is None:
                    state[part].pop(key, None)
                else:
                    state[part][key] = value
        written = record.get("data", {})
        self.changed.update(written)
        self.writes += len(written)

    def append(self, record: Record, *, forced: bool = True) -> None:
        """A record is atomic. After `sync`, a forced one is durable, and so are all before it."""
        self.apply(record)
        self.unwritten.append(framed(json.dumps(record).encode()))
        self.needs_fsync |= forced

    def sync(self) -> None:
        self.file.write(b"".join(self.unwritten))
        self.file.flush()
        self.unwritten.clear()
        if self.needs_fsync:
            os.fsync(self.file.fileno())
            self.needs_fsync = False

    def checkpoint_if_due(self) -> None:
        if self.writes >= self.checkpoint_every or self.file.tell() > MAX_LOG_BYTES:
            self.checkpoint()
            tables = self.names(".table")
            if len(tables) > MAX_TABLES:
                # A large table is rewritten only once the later ones have outgrown it.
                sizes = [os.path.getsize(self.path(name)) for name in tables]
                first = next((i for i, size in enumerate(sizes) if 2 * size <= sum(sizes[i:])), len(sizes) - 2)
                self.merge(tables[first:], purge=first == 0)

    def checkpoint(self) -> None:
        log("writing a checkpoint")
        self.sync()
        decided = self.mistake.choose("decision-not-checkpointed", self.decided, {})
        table = {"log": self.number + 1, "data": self.changed, "prepared": self.prepared, "decided": decided}
        try:
            self.replace(self.numbered("table"), json.dumps(table).encode())
        except OSError:
            if not self.mistake.made("checkpoint-error-ignored"):
                raise
        self.changed, self.writes = {}, 0
        self.number += 1
        self.file.close()
        self.file = open(self.path(self.numbered("log")), "ab")
        sync_directory(self.directory)
        for name in self.names(".log")[:-1] + self.names(".tmp"):
            os.unlink(self.path(name))

    def compact(self) -> None:
        """Leaves an empty log, the oldest table and at most one more."""
        self.checkpoint()
        if tables := self.names(".table")[1:]:
            self.merge(tables, purge=self.mistake.made("merge-drops-tombstones"))

    def merge(self, tables: list[str], *, purge: bool) -> None:
        """The result replaces the oldest. The others go in order, so those that a crash leaves change nothing."""
        table = self.combined(tables)
        if purge:
            table["data"] = {key: value for key, value in table["data"].items() if value is not None}
        self.replace(tables[0], json.dumps(table).encode())
        for name in tables[1:]:
            os.unlink(self.path(name))
            sync_directory(self.directory)

    def close(self) -> None:
        """The marker tells the next start that the log is empty."""
        self.checkpoint()
        self.replace(CLEAN, b"")
