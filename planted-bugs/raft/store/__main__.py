"""A Raft key-value store with switchable mistakes; see planted-bugs/raft/README.md. ../system.yaml starts it."""
import argparse
import os
import sys
import time

import manners
import mistakes
import web
from network import Address, Network, address, members
from replica import TABLE_MISTAKES, Replica, Settings, log
from service import Service
from storage import Storage


def timeouts(text: str) -> tuple[float, float]:
    seconds = [float(part[:-2]) / 1000 if part.endswith("ms") else float(part.removesuffix("s"))
               for part in text.split("..")]
    low, high = seconds if len(seconds) > 1 else (seconds[0], 2 * seconds[0])
    if not 0 < low < high:
        raise ValueError(text)
    return low, high


def addresses(text: str) -> tuple[dict[str, Address], dict[str, str]]:
    """The Raft address of each member, and the HTTP address to which followers redirect."""
    parts = [member.partition("/") for member in text.split(",")]
    return members(",".join(raft for raft, _, _ in parts)), {raft.partition("=")[0]: http for raft, _, http in parts}


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--id", required=True)
    parser.add_argument("--data", required=True, metavar="DIR")
    parser.add_argument("--http", required=True, type=address, metavar="HOST:PORT")
    parser.add_argument("--raft", required=True, type=address, metavar="HOST:PORT")
    parser.add_argument("--members", required=True, type=addresses, metavar="ID=RAFT[/HTTP],...")
    parser.add_argument("--election-timeout", type=timeouts, default="150ms..300ms", metavar="MIN[..MAX]")
    parser.add_argument("--snapshot-every", type=int, default=1000, metavar="ENTRIES")
    parser.add_argument("--mistake", choices=mistakes.names() + TABLE_MISTAKES, default=mistakes.NONE, metavar="NAME")
    parser.add_argument("--decisions", default=os.devnull, metavar="FILE")
    parser.add_argument("--followers", choices=manners.FOLLOWERS, default=manners.FORWARD)
    parser.add_argument("--status-page", choices=manners.STATUS_PAGES, default="leader")
    parser.add_argument("--delay", type=int, default=0, metavar="MILLISECONDS")
    parser.add_argument("--threads", choices=["many", "one"], default="many")
    return parser.parse_args()


def main() -> None:
    given = options()
    boot = f"{os.getpid()}{time.monotonic_ns()}"
    log(f"starting {given.id}, boot {boot}")
    mistake = mistakes.Mistake(given.mistake, given.decisions, boot)
    raft, http = given.members
    peers = {name: place for name, place in raft.items() if name != given.id}
    low, high = given.election_timeout
    settings = Settings(given.id, list(peers), low, high, max(1, given.snapshot_every))
    network = Network(peers)
    try:
        storage = Storage(given.data, mistake)
        log(f"recovered term {storage.term}, a snapshot at index {storage.base} and a log to index {storage.last}")
        service = Service(Replica(settings, storage, network, mistake), boot)
        network.listen_to_peers(given.raft, service.receive)
        chosen = manners.Manners(given.followers, given.status_page, given.delay / 1000, given.threads == "one", http)
        front = manners.FrontEnd(chosen, service.route, service.status)
        network.listen(given.http, lambda connection: web.serve(network, connection, front.route))
        while True:
            service.turn(front.wake_at)
            front.turn()
    except OSError as error:
        # After a failed write or fsync, only recovery can tell what the disk holds.
        log(f"stopping: {error}", "ERROR")
        sys.exit(1)


if __name__ == "__main__":
    main()
