"""A node holds one shard, and coordinates the transactions of its own clients. It has one thread."""
import time

from coordinator import Coordinator, Transaction
from mistakes import Mistake
from network import Connection, Message, Network
from participant import Participant
from storage import Storage
from web import Reply

TICK_SECONDS = 0.15


def is_step(step: object) -> bool:
    return (isinstance(step, dict) and isinstance(step.get("key"), str)
            and all(isinstance(field, str | None) for field in step.values()))


class Node:
    def __init__(self, name: str, storage: Storage, network: Network, mistake: Mistake) -> None:
        self.name = name
        self.storage = storage
        self.network = network
        self.members = sorted([name, *network.peers])
        self.coordinator = Coordinator(storage, self.send, mistake)
        self.participant = Participant(storage, self.send, mistake)
        self.operations = {b"/checkpoint": storage.checkpoint, b"/compact": storage.compact}
        self.inbox: list[Message] = []
        self.stopping = False

    def route(self, path: bytes, command: Message, reply: Reply) -> None:
        steps = command.get("steps")
        if path == b"/status":
            reply({"id": self.name})
        elif path in self.operations:
            self.operations[path]()
            reply({"outcome": "ok"})
        elif path == b"/txn" and isinstance(steps, list) and steps and all(map(is_step, steps)):
            self.coordinator.prepare_next(Transaction(steps, self.members, reply))
        else:
            reply({"outcome": "invalid"})

    def run(self) -> None:
        """Nothing leaves the node before its votes, decisions and commits are durable."""
        next_tick = 0.0
        while not self.stopping:
            self.network.receive(next_tick - time.monotonic())
            self.deliver()
            if time.monotonic() >= next_tick:
                next_tick = time.monotonic() + TICK_SECONDS
                self.coordinator.tick()
                self.participant.tick()
                self.deliver()
            self.storage.sync()
            self.network.flush()
            self.storage.checkpoint_if_due()
        self.storage.close()

    def stop(self) -> None:
        self.stopping = True

    def send(self, member: str, message: Message) -> Connection | None:
        """Returns the link to a peer. If that is already closed, the message was definitely not sent."""
        if member == self.name:
            self.receive({**message, "from": self.name})
            return None
        self.network.send(member, {**message, "from": self.name})
        return self.network.links[member][0]

    def receive(self, message: Message) -> None:
        self.inbox.append(message)

    def deliver(self) -> None:
        while self.inbox:
            message = self.inbox.pop(0)
            match message["type"]:
                case "prepare":
                    self.participant.prepare(message)
                case "commit" | "abort":
                    self.participant.finish(message)
                case "vote":
                    self.coordinator.count(message)
                case "inquire":
                    self.coordinator.answer(message)
                case "done":
                    self.coordinator.forget(message)
