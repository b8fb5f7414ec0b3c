"""How a follower takes entries and snapshots from its leader (Raft, figures 2 and 13)."""
from network import Message
from replica import Replica, log
from storage import Entry, Snapshot


def on_append(replica: Replica, message: Message) -> None:
    storage, mistake, previous = replica.storage, replica.mistake, message["previous"]
    if previous > storage.last:
        answer(replica, message, False, storage.last)
    elif previous >= storage.base and storage.term_at(previous) != message["previous_term"]:
        answer(replica, message, False, min(replica.commit, previous - 1))
    else:
        for index, entry in enumerate(message["entries"], previous + 1):
            store(replica, index, entry)
        # Entries after this one may be left from another leader.
        verified = previous + len(message["entries"])
        replica.commit = mistake.choose("commit-past-verified",
                                        max(replica.commit, min(message["commit"], verified)),
                                        max(replica.commit, min(message["commit"], storage.last)))
        answer(replica, message, True, mistake.choose("ack-of-whole-log", verified, storage.last))


def store(replica: Replica, index: int, entry: Entry) -> None:
    storage = replica.storage
    if index <= storage.base or storage.term_at(index) == entry[0]:
        return
    if index <= storage.last and not (index < storage.last and replica.mistake.made("tail-kept-after-conflict")):
        log(f"truncating the log from index {index}, which conflicts with term {entry[0]}")
        storage.truncate(index - 1)
    storage.put(index, entry)


def on_snapshot(replica: Replica, message: Message) -> None:
    snapshot = Snapshot(*message["snapshot"])
    replica.install(snapshot)
    answer(replica, message, True, snapshot.last)


def answer(replica: Replica, request: Message, success: bool, index: int) -> None:
    """After a rejection, `index` is where the leader should try next."""
    replica.send(request["from"], "appended", success=success, index=index, times=request["times"])
