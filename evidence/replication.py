#!/usr/bin/env python3
"""Prints how much of their time searches have spent on replication, for evidence/README.md.

It reads only what the journals of release 0.6.0 have too, so that builds can be compared.
"""

import argparse
import re
from pathlib import Path

from pages import share, table
from trials import Record, journal

COLUMNS = ["search", "time in elections, log repair and catching up", "of that with five nodes",
           "elections a minute", "faults a minute", "episodes without a verdict", "of those, from overload"]

# A plan with one of these is about the recovery of single nodes or of the whole cluster.
OTHER_FAULTS = re.compile(r"on file |disk-(error|full)|torn-write|admin |(kill|stop|restart|unsync-drop) (all|others)")


def is_judged(episode: Record) -> bool:
    return episode["conclusion"] in ("expected", "violated")


def breaks_replication(episode: Record) -> bool:
    """Tells whether a cluster had to elect a leader, or to let a node catch up, under faults that were drawn."""
    has_reacted = episode["leaderChanges"] > 0 or "catch-up" in episode["events"]
    is_drawn = bool(episode["plan"]) and not episode["measuring"]
    return (is_judged(episode) and episode["nodes"] >= 3 and is_drawn and has_reacted
            and not OTHER_FAULTS.search("\n".join(episode["plan"])))


def millis(episodes: list[Record]) -> int:
    return sum(episode["millis"] for episode in episodes)


def part(episode: Record) -> float:
    """Returns the part of its plan that took effect."""
    faults: int = episode["time"]["faults"]
    return min(1, faults / len(episode["plan"]))


def row(name: str, episodes: list[Record]) -> list[str]:
    """An episode that could not run has no `time`."""
    judged = list(filter(is_judged, episodes))
    aimed = [{**episode, "millis": episode["millis"] * part(episode)}
             for episode in filter(breaks_replication, episodes)]
    undecided = [episode for episode in episodes if not is_judged(episode)]
    minutes = max((episode["time"]["afterMillis"] for episode in episodes if episode.get("time")), default=1) / 60_000
    return [
        name,
        f"{100 * millis(aimed) / max(1, millis(episodes)):.0f} %",
        f"{100 * millis([episode for episode in aimed if episode['nodes'] >= 5]) / max(1, millis(aimed)):.0f} %",
        f"{sum(episode['leaderChanges'] for episode in judged) / minutes:.1f}",
        f"{sum(episode['time']['faults'] for episode in judged) / minutes:.1f}",
        share(len(undecided), len(episodes)),
        str(sum("overloaded" in episode["reason"] for episode in undecided)),
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("searches", nargs="+", type=Path, metavar="DIR", help="the --out of one search")
    searches = {out: journal(out, "episode") for out in parser.parse_args().searches}
    for out, episodes in searches.items():
        if not episodes:
            parser.exit(66, f"replication.py: {out} has no search with an episode.\n")
    print(table(COLUMNS, *(row(out.name, episodes) for out, episodes in searches.items())), end="")


if __name__ == "__main__":
    main()
