"""The proposer of CASPaxos (Rystsov, 2018), for one batch of commands on one key. It does no I/O."""
import random
import time
from typing import Callable

from mistakes import Mistake
from network import Message
from storage import Register

RESEND_SECONDS = 0.2
MAX_BACKOFF_SECONDS = 1.0


def execute(commands: list[Message], value: str | None) -> tuple[str | None, list[Message]]:
    results: list[Message] = []
    for command in commands:
        if "value" not in command:
            results.append({"outcome": "absent" if value is None else "ok", "value": value})
        elif command.get("expected", value) != value:
            results.append({"outcome": "mismatch", "value": value})
        else:
            value = command["value"]
            results.append({"outcome": "ok"})
    return value, results


class Proposal:
    """Its phases are `prepare` and `accept`, with a `backoff` after each rejection.

    Reads first `peek`: a value that a quorum has accepted in one ballot is chosen, and needs no round.
    """

    def __init__(self, node: str, commands: list[Message], next_ballot: Callable[[], int], mistake: Mistake) -> None:
        self.node = node
        self.commands = commands
        self.next_ballot = next_ballot
        self.mistake = mistake
        self.proposed: dict[int, list[Message]] = {}
        self.results: list[Message] = []
        self.rejections = 0
        self.began = time.monotonic()
        self.register = Register()
        # A peek leaves nothing on disk, so only a random number tells it from those before a restart.
        self.ballot = random.getrandbits(62)
        self.enter("peek")
        if any("value" in command for command in commands):
            self.prepare()

    def enter(self, phase: str) -> None:
        self.phase = phase
        self.votes: dict[str, Register] = {}
        self.due = 0.0

    def prepare(self) -> None:
        self.ballot = self.next_ballot()
        self.began = time.monotonic()
        self.enter("prepare")

    def request(self) -> Message:
        """For the acceptors that have not voted, once it is `due`."""
        if self.phase == "backoff":
            self.prepare()
        self.due = time.monotonic() + RESEND_SECONDS
        return {"type": self.phase, "ballot": self.ballot, "register": self.register}

    def count(self, vote: Message, quorum: int) -> None:
        if vote["phase"] != self.phase:
            return
        if vote["ballot"] != self.ballot and not (
                self.phase == "prepare" and vote["granted"] and self.mistake.made("late-promise-counted")):
            return
        if not vote["granted"]:
            self.rejections += 1
            self.enter("backoff")
            now = time.monotonic()
            self.due = now + random.uniform(0, min(MAX_BACKOFF_SECONDS, 4 * self.rejections * (now - self.began)))
            return
        self.votes[vote["from"]] = Register(*vote["register"])
        if len(self.votes) >= quorum:
            self.advance(max(self.votes.values(), key=lambda register: register.accepted))

    def advance(self, latest: Register) -> None:
        if self.phase == "accept":
            self.results = self.proposed[self.register.writers[self.node]]
        elif self.phase == "prepare":
            self.propose(latest)
        elif (all(register.accepted == latest.accepted for register in self.votes.values())
              or self.mistake.made("read-not-written-back")):
            self.results = execute(self.commands, latest.value)[1]
        else:
            self.prepare()

    def propose(self, latest: Register) -> None:
        value, writers = latest.value, latest.writers
        # Another node may have built on an earlier attempt, although an acceptor rejected it.
        if writers.get(self.node) not in self.proposed or self.mistake.made("write-applied-twice"):
            value, self.proposed[self.ballot] = execute(self.commands, value)
            writers = {**writers, self.node: self.ballot}
        self.register = Register(self.ballot, self.ballot, value, writers)
        self.enter("accept")

    def give_up(self) -> None:
        is_definite = not self.proposed or self.mistake.made("timeout-called-failure")
        self.results = [{"outcome": "refused" if is_definite else "unknown"} for _ in self.commands]
