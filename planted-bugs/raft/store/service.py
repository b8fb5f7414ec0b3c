"""Clients' commands, and the loop that orders receiving, syncing and sending."""
import itertools
import time
from typing import NamedTuple

from consensus import Consensus
from network import Message
from replica import REFUSED, UNKNOWN, Replica, Reply, Result, log
from storage import Command

FORWARD_SECONDS = 5.0


class Forwarded(NamedTuple):
    command: Command
    reply: Reply
    leader: str
    deadline: float


class Service:
    """A command has a `key`. A write also has a `value`, which is None for a delete, and a CAS has `expected`.

    With `append`, the value is added to the key's. A write with a `client` and a `sequence` takes effect once.
    """

    def __init__(self, replica: Replica, boot: str) -> None:
        self.replica = replica
        self.storage = replica.storage
        self.network = replica.network
        self.mistake = replica.mistake
        self.consensus = Consensus(replica)
        self.ids = (f"{boot}-{number}" for number in itertools.count())
        self.forwarded: dict[str, Forwarded] = {}
        self.accepted: list[tuple[Command, Reply]] = []

    def status(self) -> Result:
        return {"id": self.replica.settings.name, "role": self.consensus.role, "term": self.storage.term,
                "leader": self.consensus.leader, "commit": self.replica.commit, "applied": self.replica.applied}

    def route(self, path: bytes, command: Message, reply: Reply) -> None:
        if path == b"/status":
            reply(self.status())
        elif "key" in command and path == b"/stale-read":
            reply(self.replica.read(command["key"]))
        elif "key" in command and path == (b"/write" if "value" in command else b"/read"):
            self.submit(command, reply)
        else:
            reply({"outcome": "invalid"})

    def submit(self, command: Command, reply: Reply) -> None:
        leader = self.consensus.leader
        if self.consensus.leading or not leader:
            self.lead(command, reply)
        else:
            request = next(self.ids)
            self.forwarded[request] = Forwarded(command, reply, leader, time.monotonic() + FORWARD_SECONDS)
            self.replica.send(leader, "forward", id=request, command=command)

    def lead(self, command: Command, reply: Reply) -> None:
        if not self.consensus.leading:
            reply(REFUSED)
        elif self.mistake.name == "table-checked-at-proposal" and (recalled := self.replica.recall(command)):
            reply(recalled)
        elif "value" in command:
            self.accepted.append((command, reply))
        else:
            self.consensus.leading.read(command["key"], reply)

    def receive(self, message: Message) -> None:
        if message["kind"] == "forward":
            self.lead(message["command"],
                      lambda result: self.replica.send(message["from"], "result", id=message["id"], result=result))
        elif message["kind"] != "result":
            self.consensus.receive(message)
        elif message["id"] in self.forwarded:
            self.forwarded.pop(message["id"]).reply(message["result"])

    def give_up_forwarded(self, now: float) -> None:
        leader = self.consensus.leader
        for request, sent in list(self.forwarded.items()):
            if sent.leader == leader and now < sent.deadline:
                continue
            if now >= sent.deadline or "value" not in sent.command or self.mistake.name != "forwarded-write-resent":
                self.forwarded.pop(request).reply(UNKNOWN)
            elif leader and self.mistake.made("forwarded-write-resent"):
                del self.forwarded[request]
                self.submit(sent.command, sent.reply)

    def append(self, writes: list[tuple[Command, Reply]]) -> None:
        for command, reply in writes:
            if self.consensus.leading:
                self.consensus.leading.propose(command, reply)
            elif self.mistake.made("append-after-step-down"):
                self.storage.put(self.storage.last + 1, (self.storage.term, command))
                reply(UNKNOWN)
            else:
                reply(REFUSED)

    def turn(self, wake_at: float) -> None:
        """The writes that one turn accepts are appended in the next, and share its fsync."""
        writes, self.accepted = self.accepted, []
        is_idle = not writes and not self.network.to_flush
        self.network.receive(min(wake_at, self.consensus.wake_at) - time.monotonic() if is_idle else 0)
        self.append(writes)
        now = time.monotonic()
        self.consensus.tick(now)
        self.give_up_forwarded(now)
        leading = self.consensus.leading
        self.persist(leading is not None and leading.replicate(now))
        if leading:
            leading.advance_commit()
        self.replica.apply_committed()
        if leading:
            leading.answer_reads()
        self.network.flush()
        # A leader keeps some entries for followers that are slightly behind.
        self.replica.snapshot_if_due(self.replica.settings.snapshot_every // 2 if leading else 0)

    def persist(self, is_heartbeat: bool) -> None:
        leading = self.consensus.leading
        if not self.storage.dirty or self.storage.vote_dirty:
            self.storage.sync()
        elif not leading:
            if self.mistake.made("ack-before-fsync"):
                self.storage.write()
                self.network.flush()
            self.storage.sync()
        else:
            # A leader may replicate while it writes (Ongaro's dissertation, section 10.2.1).
            self.network.flush()
            try:
                if self.mistake.name == "leader-counts-unsynced" and not is_heartbeat:
                    self.storage.write()
                else:
                    self.storage.sync()
            except OSError as error:
                if not self.mistake.made("index-reused-after-disk-error"):
                    raise
                log(f"cannot append: {error}", "WARN")
                leading.forget_unsynced()
