"""Two-phase commit with presumed abort. Shards prepare in the order of their names, so locks cannot deadlock."""
import os
import time
import zlib
from typing import Callable

from mistakes import Mistake
from network import Connection, Message
from storage import Storage
from web import Reply

VOTE_SECONDS = 3.0


class Transaction:
    def __init__(self, steps: list[Message], members: list[str], reply: Reply) -> None:
        self.id = os.urandom(8).hex()
        self.reply = reply
        self.writes = any(step.keys() - {"key"} for step in steps)
        self.values: dict[str, str | None] = dict.fromkeys(map(str, range(len(steps))))
        self.shards: dict[str, dict[str, Message]] = {}
        for position, step in zip(self.values, steps):
            shard = members[zlib.crc32(ascii(step["key"]).encode()) % len(members)]
            self.shards.setdefault(shard, {})[position] = step
        # A single shard commits in one phase.
        self.alone = len(self.shards) == 1
        self.to_vote = sorted(self.shards)
        self.link: Connection | None = None
        self.deadline = 0.0


class Coordinator:
    def __init__(self, storage: Storage, send: Callable[[str, Message], Connection | None], mistake: Mistake) -> None:
        self.storage = storage
        self.send = send
        self.mistake = mistake
        self.undecided: dict[str, Transaction] = {}

    def prepare_next(self, txn: Transaction) -> None:
        """The request is never repeated, so no shard runs its steps twice."""
        self.undecided[txn.id] = txn
        shard, *later = txn.to_vote
        txn.deadline = time.monotonic() + VOTE_SECONDS
        request = {"type": "prepare", "txn": txn.id, "steps": txn.shards[shard], "last": not later, "alone": txn.alone}
        txn.link = self.send(shard, request)
        if txn.link and txn.link.closed:
            self.end(txn, {"outcome": "refused"})

    def count(self, message: Message) -> None:
        txn = self.undecided.get(message["txn"])
        if txn is None:
            self.answer(message)
        elif message["vote"]["outcome"] != "ok":
            self.end(txn, message["vote"])
        else:
            txn.values.update(message["vote"]["reads"])
            txn.to_vote.pop(0)
            if txn.to_vote:
                self.prepare_next(txn)
                return
            if txn.writes and not txn.alone:
                self.storage.append({"decided": {txn.id: list(txn.shards)}})
            self.end(txn, {"outcome": "ok", "steps": [{"value": value} for value in txn.values.values()]})

    def end(self, txn: Transaction, result: Message) -> None:
        del self.undecided[txn.id]
        txn.reply(result)
        if not txn.alone:
            for shard in txn.shards:
                self.announce(txn.id, shard)

    def announce(self, txn: str, shard: str) -> None:
        """An abort also releases the locks of a transaction that only read."""
        self.send(shard, {"type": "commit" if txn in self.storage.decided else "abort", "txn": txn})

    def answer(self, inquiry: Message) -> None:
        txn = self.undecided.get(inquiry["txn"])
        if txn and txn.to_vote[0] == inquiry["from"]:
            # Its vote was lost.
            self.end(txn, {"outcome": "refused"})
        elif txn is None or self.mistake.made("undecided-called-aborted"):
            self.announce(inquiry["txn"], inquiry["from"])

    def forget(self, done: Message) -> None:
        """A decision is needed until every shard has made its commit durable."""
        shards = self.storage.decided.get(done["txn"], [])
        if done["from"] in shards:
            shards.remove(done["from"])
            if not shards:
                self.storage.append({"decided": {done["txn"]: None}}, forced=False)

    def tick(self) -> None:
        for txn in list(self.undecided.values()):
            if time.monotonic() > txn.deadline or (txn.link and txn.link.closed):
                self.end(txn, {"outcome": "unknown" if txn.alone and txn.writes else "refused"})
        for decided, shards in self.storage.decided.items():
            for shard in shards:
                self.announce(decided, shard)
