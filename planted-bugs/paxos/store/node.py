"""A node is an acceptor of every key, and the proposer for its own clients. It has one thread."""
import time

from mistakes import Mistake
from network import Message, Network
from proposal import Proposal
from storage import Register, Storage
from web import Reply

PING_SECONDS = 0.1
SILENCE_SECONDS = 0.5


class Node:
    def __init__(self, name: str, storage: Storage, network: Network, mistake: Mistake) -> None:
        self.name = name
        self.storage = storage
        self.network = network
        self.mistake = mistake
        self.members = sorted([name, *network.peers])
        self.heard = dict.fromkeys(network.peers, time.monotonic())
        self.next_ping = 0.0
        self.ballot = max((register.promised for register in storage.registers.values()), default=0)
        # The first commands of a key's queue are those of its proposal.
        self.queues: dict[str, list[tuple[Message, Reply]]] = {}
        self.proposals: dict[str, Proposal] = {}

    def route(self, path: bytes, command: Message, reply: Reply) -> None:
        if path == b"/status":
            reply({"id": self.name})
        elif path == b"/vacuum":
            self.storage.vacuum()
            reply({"outcome": "ok"})
        elif "key" in command and path == (b"/write" if "value" in command else b"/read"):
            self.queues.setdefault(command["key"], []).append((command, reply))
        else:
            reply({"outcome": "invalid"})

    def turn(self) -> None:
        """Nothing leaves the node before all that it has promised or accepted is durable."""
        self.network.receive(min([self.next_ping, *(each.due for each in self.proposals.values())]) - time.monotonic())
        if time.monotonic() >= self.next_ping:
            self.next_ping = time.monotonic() + PING_SECONDS
            for peer in self.network.peers:
                self.send(peer, {"type": "ping"})
        for key in list(self.queues):
            self.drive(key)
        self.storage.sync()
        self.network.flush()
        self.storage.checkpoint_if_due()

    def drive(self, key: str) -> None:
        queue = self.queues[key]
        while queue:
            if key not in self.proposals:
                commands = [command for command, _ in queue]
                self.proposals[key] = Proposal(self.name, commands, self.next_ballot, self.mistake)
            proposal = self.proposals[key]
            if proposal.results:
                for result in self.proposals.pop(key).results:
                    _, reply = queue.pop(0)
                    reply(result)
            elif self.live() < self.quorum():
                proposal.give_up()
            elif time.monotonic() >= proposal.due:
                request = {**proposal.request(), "key": key}
                for member in [name for name in self.members if name not in proposal.votes]:
                    self.send(member, request)
            else:
                return
        del self.queues[key]

    def live(self) -> int:
        return 1 + sum(time.monotonic() - heard < SILENCE_SECONDS for heard in self.heard.values())

    def quorum(self) -> int:
        return self.mistake.choose("quorum-of-live-nodes", len(self.members) // 2, self.live() // 2) + 1

    def next_ballot(self) -> int:
        """No other node has it. This node's own promise keeps a restart from using it again."""
        self.ballot = (self.ballot // len(self.members) + 1) * len(self.members) + self.members.index(self.name)
        return self.ballot

    def send(self, member: str, message: Message) -> None:
        if member == self.name:
            self.receive({**message, "from": self.name})
        else:
            self.network.send(member, {**message, "from": self.name})

    def receive(self, message: Message) -> None:
        if message["type"] == "ping":
            self.send(message["from"], {"type": "pong"})
        elif message["type"] == "pong":
            self.heard[message["from"]] = time.monotonic()
        elif message["type"] == "vote":
            self.ballot = max(self.ballot, Register(*message["register"]).promised)
            proposal = self.proposals.get(message["key"])
            if proposal and not proposal.results:
                proposal.count(message, self.quorum())
        else:
            self.send(message["from"], self.vote(message))

    def vote(self, request: Message) -> Message:
        key, phase, ballot = request["key"], request["type"], request["ballot"]
        register = self.storage.get(key)
        granted = phase == "peek" or ballot >= register.promised
        if granted and phase != "peek":
            register = Register(*request["register"]) if phase == "accept" else register._replace(promised=ballot)
            self.storage.put(key, register)
            self.ballot = max(self.ballot, ballot)
        return {"type": "vote", "key": key, "phase": phase, "ballot": ballot, "granted": granted, "register": register}
