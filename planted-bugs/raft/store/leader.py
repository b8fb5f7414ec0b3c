"""One term of leadership: replication, commitment and reads."""
import time
from typing import Callable, NamedTuple

from network import Message
from replica import REFUSED, UNKNOWN, Replica, Reply, log
from storage import Command

WINDOW = 32  # entries on their way to one follower
LEASE_SHARE = 0.9  # of the shortest election timeout


class Progress:
    """A follower, as its leader knows it. Times are the leader's; a reply repeats those of its request."""

    def __init__(self, last: int) -> None:
        self.sent = self.answered = last
        self.match = 0
        self.probing = False  # no entries are sent until the follower agrees on the index `sent`
        self.rewound_at = 0.0  # replies to earlier requests say nothing about `sent`
        self.heard_at = self.confirmed_at = self.confirmed_at_wall = 0.0


class Read(NamedTuple):
    key: str
    arrived_at: float
    reply: Reply


class Leader:
    def __init__(self, replica: Replica) -> None:
        self.replica = replica
        self.storage = replica.storage
        self.settings = replica.settings
        self.mistake = replica.mistake
        self.followers = {peer: Progress(self.storage.last) for peer in self.settings.peers}
        self.reads: list[Read] = []
        self.heartbeat_at = 0.0
        self.checked_at = time.monotonic()
        self.storage.put(self.storage.last + 1, (self.storage.term, {}))

    def propose(self, command: Command, reply: Reply) -> None:
        self.storage.put(self.storage.last + 1, (self.storage.term, command))
        self.replica.waiting[self.storage.last] = reply

    def read(self, key: str, reply: Reply) -> None:
        if self.mistake.uses_lease and self.knows_commit() and self.has_lease():
            self.replica.apply_committed()
            reply(self.replica.read(key))
        else:
            self.reads.append(Read(key, time.monotonic(), reply))
            self.heartbeat_at = 0.0

    def resign(self) -> None:
        self.replica.apply_committed()
        for read in self.reads:
            read.reply(REFUSED)
        for reply in self.replica.waiting.values():
            reply(self.mistake.choose("lost-leadership-called-failure", UNKNOWN, REFUSED))
        self.replica.waiting.clear()

    def by_quorum(self, own: float, value: Callable[[Progress], float]) -> float:
        """The greatest value that a majority has reached."""
        return sorted([own, *map(value, self.followers.values())])[-self.settings.quorum]

    def lost_quorum(self, now: float) -> bool:
        if now < self.checked_at + self.settings.max_timeout:
            return False
        since, self.checked_at = self.checked_at, now
        return self.by_quorum(now, lambda follower: follower.heard_at) < since

    def has_lease(self) -> bool:
        now, wall, length = time.monotonic(), time.time(), LEASE_SHARE * self.settings.min_timeout
        valid = now < self.by_quorum(now, lambda follower: follower.confirmed_at) + length
        by_wall = wall < self.by_quorum(wall, lambda follower: follower.confirmed_at_wall) + length
        return self.mistake.choose("lease-until-step-down", self.mistake.choose("lease-by-wall-clock", valid, by_wall),
                                   True)

    def knows_commit(self) -> bool:
        """Until an entry of this term is committed, the commit index may be behind (Raft, section 8)."""
        is_known = self.storage.term_at(self.replica.commit) == self.storage.term
        return self.mistake.choose("read-before-first-commit", is_known, True)

    def replicate(self, now: float) -> bool:
        """Sends new entries, and heartbeats if they are due, which it returns."""
        is_due = now >= self.heartbeat_at
        if is_due:
            self.heartbeat_at = now + self.settings.heartbeat
        for peer, follower in self.followers.items():
            if follower.sent < self.storage.base:
                self.rewind(follower, self.storage.base)
            through = follower.sent if follower.probing else min(self.storage.last, follower.answered + WINDOW)
            if is_due or through > follower.sent:
                self.send_entries(peer, through)
        return is_due

    def send_entries(self, peer: str, through: int) -> None:
        follower = self.followers[peer]
        entries = self.storage.between(follower.sent, through)
        self.replica.send(peer, "append", previous=follower.sent, previous_term=self.storage.term_at(follower.sent),
                          entries=entries, commit=self.replica.commit, times=(time.monotonic(), time.time()))
        follower.sent += len(entries)

    def rewind(self, follower: Progress, index: int) -> None:
        follower.sent = follower.answered = index
        follower.probing, follower.rewound_at = True, time.monotonic()

    def on_appended(self, message: Message) -> None:
        peer, (sent_at, sent_at_wall) = message["from"], message["times"]
        follower, index = self.followers[peer], min(message["index"], self.storage.last)
        follower.heard_at = time.monotonic()
        if sent_at > follower.confirmed_at:
            follower.confirmed_at, follower.confirmed_at_wall = sent_at, sent_at_wall
        if message["success"]:
            follower.match = max(follower.match, index)
        if sent_at < follower.rewound_at:
            return
        if message["success"]:
            follower.answered, follower.probing = max(follower.answered, min(index, follower.sent)), False
        elif index >= self.storage.base:
            self.rewind(follower, index)
            self.send_entries(peer, index)
        else:
            snapshot = self.storage.snapshot
            log(f"sending a snapshot at index {snapshot.last} to {peer}")
            self.rewind(follower, snapshot.last)
            self.replica.send(peer, "snapshot", snapshot=snapshot, times=(time.monotonic(), time.time()))

    def advance_commit(self) -> None:
        def stored(own: int) -> int:
            return int(self.by_quorum(own, lambda follower: follower.match))

        index = self.mistake.choose("leader-counts-unsynced", stored(self.storage.synced), stored(self.storage.last))
        # Counting replicas commits only entries of this term (Raft, section 5.4.2).
        if index > self.replica.commit and self.mistake.choose(
                "earlier-term-committed", self.storage.term_at(index) == self.storage.term, True):
            self.replica.commit = index

    def answer_reads(self) -> None:
        """ReadIndex. Call it when everything committed is applied."""
        if self.reads and self.knows_commit():
            confirmed_at = self.by_quorum(float("inf"), lambda follower: follower.confirmed_at)
            heard_at = self.by_quorum(float("inf"), lambda follower: follower.heard_at)
            while self.reads:
                arrival = self.reads[0].arrived_at
                if not self.mistake.choose("late-reply-confirms-read", confirmed_at > arrival, heard_at > arrival):
                    break
                read = self.reads.pop(0)
                read.reply(self.replica.read(read.key))

    def forget_unsynced(self) -> None:
        """Only a mistaken leader does this: followers may have these entries, under the same index and term."""
        last = max(self.storage.synced, self.replica.commit)
        self.storage.truncate(last)
        self.storage.damaged = True
        for index in [index for index in self.replica.waiting if index > last]:
            self.replica.waiting.pop(index)(UNKNOWN)
        for follower in self.followers.values():
            follower.sent, follower.answered = min(follower.sent, last), min(follower.answered, last)
            follower.match = min(follower.match, last)
