"""An acceptor's registers on disk: a checkpoint in `table`, and later changes in the numbered segments of `wal/`.

It assumes that a change to a directory is durable only after that directory's fsync.
"""
import json
import os
from typing import NamedTuple

from files import framed, log, read, rename, sync_directory, write
from mistakes import Mistake

HEADER = b"paxos-wal 1\n"


class Register(NamedTuple):
    """`writers` has, for each node, the latest of its ballots whose commands led to this value."""
    promised: int = 0
    accepted: int = 0
    value: str | None = None
    writers: dict[str, int] = {}


class Storage:
    def __init__(self, directory: str, checkpoint_every: int, mistake: Mistake) -> None:
        self.table = f"{directory}/table"
        self.wal = f"{directory}/wal"
        self.checkpoint_every = checkpoint_every
        self.mistake = mistake
        self.registers: dict[str, Register] = {}
        self.changed: set[str] = set()
        self.segment = 1
        self.writes = 0
        os.makedirs(self.wal, exist_ok=True)
        # The previous process may have been killed between a rename and its fsync.
        sync_directory(directory)
        self.load_table(os.listdir(directory))
        segments = [number for number in self.segments() if number >= self.segment]
        for self.segment in segments:
            self.replay()
        if not segments:
            self.create_segment()
        self.file = open(self.path(self.segment), "ab")
        log(f"recovered {len(self.registers)} keys")

    def path(self, segment: int) -> str:
        return f"{self.wal}/{segment:06}.log"

    def segments(self) -> list[int]:
        return sorted(int(name.removesuffix(".log")) for name in os.listdir(self.wal) if name.endswith(".log"))

    def load_table(self, files: list[str]) -> None:
        if "table" not in files:
            if "table.old" not in files or self.mistake.made("swap-not-recovered"):
                return
            rename(self.table + ".old", self.table)
        try:
            self.segment, registers = json.loads(read(self.table))
        except ValueError as error:
            raise OSError(f"{self.table} is damaged") from error
        self.registers = {key: Register(*fields) for key, fields in registers.items()}

    def replay(self) -> None:
        path = self.path(self.segment)
        data = read(path)
        if not data.startswith(HEADER):
            if len(data) > len(HEADER) or self.mistake.made("empty-segment-fatal"):
                raise OSError(f"{path} has no header")
            data = HEADER
        end = len(HEADER)
        for line in data[end:].splitlines(keepends=True):
            record = line.partition(b" ")[2][:-1]
            if line != framed(record):
                break
            key, fields = json.loads(record)
            self.remember(key, Register(*fields))
            end += len(line)
        # Pages whose fsync failed can still be read, but reach the disk only if they are written again.
        write(f"{self.wal}/repair.tmp", self.mistake.choose("writes-follow-torn-tail", data[:end], data))
        rename(f"{self.wal}/repair.tmp", path)

    def create_segment(self) -> None:
        write(self.path(self.segment), HEADER)
        if not self.mistake.made("directory-not-synced"):
            sync_directory(self.wal)

    def get(self, key: str) -> Register:
        return self.registers.get(key, Register())

    def remember(self, key: str, register: Register) -> None:
        self.writes += register.accepted != self.get(key).accepted
        self.registers[key] = register

    def put(self, key: str, register: Register) -> None:
        """It is durable after `sync`."""
        if register != self.get(key):
            self.remember(key, register)
            self.changed.add(key)

    def sync(self) -> None:
        if not self.changed:
            return
        self.file.write(b"".join(framed(json.dumps([key, self.get(key)]).encode()) for key in self.changed))
        self.file.flush()
        self.changed.clear()
        try:
            os.fsync(self.file.fileno())
        except OSError:
            if not self.mistake.made("fsync-error-ignored"):
                raise

    def checkpoint_if_due(self) -> None:
        if self.writes >= self.checkpoint_every:
            log("writing a checkpoint")
            self.roll()
            write(self.table + ".tmp", self.image(), synced=not self.mistake.made("checkpoint-not-synced"))
            rename(self.table + ".tmp", self.table)
            self.drop_segments()

    def vacuum(self) -> None:
        """Rebuilds the table, and keeps the previous one until the new one is in place."""
        log("vacuuming")
        self.roll()
        live = {key: each for key, each in self.registers.items() if each.value is not None or not each.accepted}
        self.registers = self.mistake.choose("tombstones-purged", self.registers, live)
        write(self.table + ".new", self.image())
        replaces = os.path.exists(self.table)
        if replaces:
            rename(self.table, self.table + ".old")
        rename(self.table + ".new", self.table)
        if replaces:
            os.unlink(self.table + ".old")
        self.drop_segments()

    def roll(self) -> None:
        self.sync()
        self.file.close()
        self.segment += 1
        self.writes = 0
        self.create_segment()
        self.file = open(self.path(self.segment), "ab")

    def image(self) -> bytes:
        return json.dumps([self.segment, self.registers]).encode()

    def drop_segments(self) -> None:
        """This need not be durable, because the table names the first segment that recovery reads."""
        for number in self.segments():
            if number < self.segment:
                os.unlink(self.path(number))
