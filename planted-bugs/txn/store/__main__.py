"""A store with transactions across shards, and switchable mistakes; see planted-bugs/txn/README.md."""
import argparse
import os
import signal
import sys
import time

import mistakes
import web
from files import log
from network import Network, address, members
from node import Node
from storage import Storage


def options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--id", required=True)
    parser.add_argument("--data", required=True, metavar="DIR")
    parser.add_argument("--http", required=True, type=address, metavar="HOST:PORT")
    parser.add_argument("--peer", required=True, type=address, metavar="HOST:PORT")
    parser.add_argument("--members", required=True, type=members, metavar="ID=HOST:PORT,...")
    parser.add_argument("--checkpoint-every", type=int, default=1000, metavar="WRITES")
    parser.add_argument("--mistake", choices=mistakes.names(), default=mistakes.NONE, metavar="NAME")
    parser.add_argument("--decisions", default=os.devnull, metavar="FILE")
    return parser.parse_args()


def main() -> None:
    given = options()
    boot = f"{os.getpid()}{time.monotonic_ns()}"
    log(f"starting {given.id}, boot {boot}")
    mistake = mistakes.Mistake(given.mistake, given.decisions, boot)
    network = Network({name: place for name, place in given.members.items() if name != given.id})
    try:
        node = Node(given.id, Storage(given.data, max(1, given.checkpoint_every), mistake), network, mistake)
        network.listen_to_peers(given.peer, node.receive)
        network.listen(given.http, lambda connection: web.serve(network, connection, node.route))
        signal.signal(signal.SIGTERM, lambda number, frame: node.stop())
        node.run()
    except OSError as error:
        # After a failed write or fsync, only recovery can tell what the disk holds.
        log(f"stopping: {error}", "ERROR")
        sys.exit(1)


if __name__ == "__main__":
    main()
