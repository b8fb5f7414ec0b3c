"""A shard's side of two-phase commit. A prepared transaction locks the keys that it reads or writes."""
import time
from typing import Callable

from mistakes import Mistake
from network import Message
from storage import Storage

LOCK_WAIT_SECONDS = 0.3


class Participant:
    def __init__(self, storage: Storage, send: Callable[[str, Message], object], mistake: Mistake) -> None:
        self.storage = storage
        self.send = send
        self.mistake = mistake
        locked = {key for prepared in storage.prepared.values() for key in prepared["keys"]}
        self.locked = mistake.choose("locks-not-recovered", locked, set())
        self.waiting: list[tuple[float, Message]] = []
        self.overdue = set(storage.prepared)

    def prepare(self, request: Message) -> None:
        self.waiting.append((time.monotonic() + LOCK_WAIT_SECONDS, request))
        self.admit()

    def admit(self) -> None:
        waiting, self.waiting = self.waiting, []
        for deadline, request in waiting:
            keys = {step["key"] for step in request["steps"].values()}
            if self.locked.isdisjoint(keys):
                vote = self.vote(request, keys)
            elif time.monotonic() > deadline:
                vote = {"outcome": "refused"}
            else:
                self.waiting.append((deadline, request))
                continue
            self.send(request["from"], {"type": "vote", "txn": request["txn"], "vote": vote})

    def vote(self, request: Message, keys: set[str]) -> Message:
        writes: dict[str, str | None] = {}
        vote = self.evaluate(request["steps"], writes)
        # After the last shard no further lock is taken, so its reads need none.
        if vote["outcome"] != "ok" or (request["last"] and not writes):
            return vote
        if request["alone"]:
            self.storage.append({"data": writes})
        else:
            self.locked |= keys
            prepared = {"coordinator": request["from"], "keys": list(keys), "writes": writes}
            forced = not self.mistake.made("prepare-not-synced")
            self.storage.append({"prepared": {request["txn"]: prepared}}, forced=forced)
        return vote

    def evaluate(self, steps: dict[str, Message], writes: dict[str, str | None]) -> Message:
        """Steps and reads are keyed by their position in the transaction."""
        reads = {}
        for position in self.mistake.choose("steps-sorted-as-text", sorted(steps, key=int), sorted(steps)):
            step = steps[position]
            key = step["key"]
            value = writes.get(key, self.storage.data.get(key))
            if step.get("expected", value) != value:
                return {"outcome": "mismatch", "value": value}
            if "value" in step:
                writes[key] = step["value"]
            elif "append" in step:
                writes[key] = step["append"] if value is None else f"{value},{step['append']}"
            elif "add" in step:
                try:
                    total = int(value or 0) + int(step["add"] or 0)
                except ValueError:
                    return {"outcome": "invalid"}
                if total < 0:
                    return {"outcome": "mismatch"}
                writes[key] = str(total)
            else:
                reads[position] = value
        return {"outcome": "ok", "reads": reads}

    def finish(self, message: Message) -> None:
        txn, commits = message["txn"], message["type"] == "commit"
        if prepared := self.storage.prepared.get(txn):
            writes = prepared["writes"] if commits else {}
            self.storage.append({"data": writes, "prepared": {txn: None}}, forced=commits)
            self.locked.difference_update(prepared["keys"])
            self.admit()
        if commits:
            self.send(message["from"], {"type": "done", "txn": txn})

    def tick(self) -> None:
        self.admit()
        for txn in self.overdue.intersection(self.storage.prepared):
            self.send(self.storage.prepared[txn]["coordinator"], {"type": "inquire", "txn": txn})
        self.overdue = set(self.storage.prepared)
