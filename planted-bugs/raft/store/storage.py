"""The persistent state of Raft's figure 2 in the file `log`, and the latest snapshot in the file `snapshot`."""
import json
import os
import zlib
from typing import Any, Iterator, NamedTuple

from mistakes import Mistake

Command = dict[str, Any]
Entry = tuple[int, Command]  # with its term; the empty command does nothing
Data = dict[str, tuple[str, int]]  # each key's value, and the index that wrote it
Clients = dict[str, tuple[int, dict[str, Any]]]  # each client's last sequence number, and its result


class Snapshot(NamedTuple):
    last: int
    term: int
    data: Data
    clients: Clients


def encode(*record: object) -> bytes:
    text = json.dumps(record, separators=(",", ":")).encode()
    return b"%08x %s\n" % (zlib.crc32(text), text)


def records(path: str) -> Iterator[list[Any]]:
    """Stops at the first damaged record, which a power failure leaves only where nothing was acknowledged."""
    if os.path.exists(path):
        with open(path, "rb") as file:
            for line in file:
                if line[:9] != b"%08x " % zlib.crc32(line[9:-1]):
                    return
                yield json.loads(line[9:])


def write_all(descriptor: int, data: bytes) -> None:
    while data:
        data = data[os.write(descriptor, data):]


class Storage:
    """Changes are durable after `sync`. The entries follow the index `base`, which a snapshot covers."""

    def __init__(self, directory: str, mistake: Mistake) -> None:
        self.directory = directory
        self.mistake = mistake
        self.term = 0
        self.vote = ""
        self.base = self.base_term = 0
        self.entries: list[Entry] = []
        self.snapshot = Snapshot(0, 0, {}, {})
        self.synced = 0
        self.unwritten: list[bytes] = []
        self.dirty = self.vote_dirty = self.damaged = False
        self.file = -1
        self.recover()

    def recover(self) -> None:
        os.makedirs(self.directory, exist_ok=True)
        for kind, number, value in records(self.directory + "/log"):
            if kind == "vote":
                self.term, self.vote = number, value
            elif kind == "base":
                self.base, self.base_term = number, value
            elif kind == "entry":
                self.put(number, value)
            else:
                self.truncate(number)
        for record in records(self.directory + "/snapshot"):
            self.snapshot = Snapshot(*record)
        if self.snapshot.last < self.base:
            raise ValueError(f"the log begins after index {self.base}, but no snapshot covers that")
        self.term, self.vote = self.mistake.choose("term-not-persisted", (self.term, self.vote), (0, ""))
        self.drop_through(self.snapshot.last, self.snapshot.term)
        # What was just read may never have been synced, or its fsync may have failed.
        self.rewrite()

    @property
    def last(self) -> int:
        return self.base + len(self.entries)

    def term_at(self, index: int) -> int:
        """-1 outside the log."""
        if self.base < index <= self.last:
            return self.entries[index - self.base - 1][0]
        return self.base_term if index == self.base else -1

    def between(self, after: int, through: int) -> list[Entry]:
        return self.entries[after - self.base:max(after, through) - self.base]

    def set_vote(self, term: int, vote: str) -> None:
        self.term, self.vote, self.vote_dirty = term, vote, True
        self.note("vote", term, vote)

    def put(self, index: int, entry: Entry) -> None:
        self.entries[index - self.base - 1:index - self.base] = [entry]
        self.note("entry", index, entry)

    def truncate(self, after: int) -> None:
        del self.entries[after - self.base:]
        self.synced = min(self.synced, after)
        self.note("truncate", after, None)

    def note(self, *record: object) -> None:
        self.unwritten.append(encode(*record))
        self.dirty = True

    def write(self) -> None:
        data, self.unwritten = b"".join(self.unwritten), []
        write_all(self.file, data)

    def sync(self) -> None:
        if self.damaged:
            self.rewrite()
        elif self.dirty:
            self.write()
            os.fdatasync(self.file)
            self.synced, self.dirty, self.vote_dirty = self.last, False, False

    def save(self, snapshot: Snapshot, keep: int) -> None:
        """Stores a snapshot and drops the entries that it covers, but for the last `keep`."""
        self.sync()
        self.snapshot = snapshot
        base = max(self.base, snapshot.last - keep)
        self.drop_through(base, snapshot.term if base == snapshot.last else self.term_at(base))
        log_first = self.mistake.made("log-compacted-first")
        if log_first:
            self.rewrite()
        os.close(self.replace("snapshot", encode(*snapshot), not self.mistake.made("snapshot-not-synced")))
        if not log_first:
            self.rewrite()

    def drop_through(self, index: int, term: int) -> None:
        """Later entries stay only if the log agrees with the snapshot (Raft, section 7)."""
        self.entries = self.between(index, self.last) if self.term_at(index) == term else []
        self.base, self.base_term = index, term

    def rewrite(self) -> None:
        lines = [encode("vote", self.term, self.vote), encode("base", self.base, self.base_term)]
        lines += [encode("entry", index, entry) for index, entry in enumerate(self.entries, self.base + 1)]
        old, self.file = self.file, self.replace("log", b"".join(lines), True)
        if old >= 0:
            os.close(old)
        self.unwritten, self.synced = [], self.last
        self.dirty = self.vote_dirty = self.damaged = False

    def replace(self, name: str, content: bytes, synced: bool) -> int:
        path = f"{self.directory}/{name}"
        file = os.open(path + ".new", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o644)
        directory = os.open(self.directory, os.O_RDONLY)
        try:
            write_all(file, content)
            if synced:
                os.fsync(file)
            os.rename(path + ".new", path)
            os.fsync(directory)
        except OSError:
            os.close(file)
            raise
        finally:
            os.close(directory)
        return file
