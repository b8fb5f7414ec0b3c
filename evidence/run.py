#!/usr/bin/env python3
"""Runs `minos search` on published releases of real stores, and makes a table of the results. See README.md."""

import argparse
import os
import random
import sys
import tempfile
import time
from pathlib import Path

import nemesis
import results
import trials
from stores import Problem, Row, Store, install, read_rows
from trials import ROOT, Record


def search(store: Store, arguments: argparse.Namespace) -> Record:
    directory, environment = install(store, arguments.work)
    out = Path(tempfile.mkdtemp(prefix=time.strftime("%Y%m%d-%H%M%S-"), dir=directory))
    print(f"{store.row}, {store.side} ({store.label()}): {out}", flush=True)
    minos = [str(arguments.checkout / "minos")]
    trial = trials.Trial(minos, "system.yaml", arguments.work, out, environment, directory)

    def is_found(findings: list[Record]) -> bool:
        trial.found, trial.unrelated = results.judge(store, findings, arguments.work)
        return bool(trial.found)

    def is_in_journal() -> bool:
        return is_found([trial.finding(entry, out) for entry in results.latest(trials.journal(out, "finding"))])

    options = ["--time", arguments.time]
    if arguments.nemesis:
        seed = random.randrange(10**9) if arguments.seed is None else arguments.seed
        shared = [option for option in store.options() if option == "--no-preflight"]
        nemesis.run(trial, nemesis.queries(arguments.checkout), seed, nemesis.seconds(arguments.time), shared, is_found)
    else:
        options += store.options() + (["--seed", str(arguments.seed)] if arguments.seed is not None else [])
        trial.search(options, out, is_done=is_in_journal)
        is_in_journal()
        seed = next((start["seed"] for start in trials.journal(out, "start")), None)
    if not trial.found and trial.exit not in (0, 1, 2, 3):
        raise Problem(f"Minos ended with exit code {trial.exit}, so nothing is recorded. See {out / 'output'}")
    tags = [results.NEMESIS] if arguments.nemesis else []
    return trial.record(arguments.checkout, part=store.side.upper(), subject=store.row, tags=tags, seed=seed,
                        limit=results.LIMIT_SECONDS, version=store.label(), options=options)


def parser(names: list[str]) -> argparse.ArgumentParser:
    top = argparse.ArgumentParser(description=__doc__)
    top.add_argument("--work", type=lambda path: Path(path).resolve(), default=ROOT / "runs" / "track-record",
                     help="directory for the stores and their searches; default: runs/track-record")
    top.add_argument("--results", type=Path, default=trials.DATA / "track-record.jsonl",
                     help="file to which each search adds a line; default: evidence/data/track-record.jsonl")
    top.add_argument("--checkout", type=lambda path: Path(path).resolve(), default=ROOT,
                     help="source tree of the Minos to run, such as that of another commit; default: this one")
    commands = top.add_subparsers(dest="command", required=True)
    commands.add_parser("list", help="list the rows, and check that their edits still apply")
    commands.add_parser("table", help="print the table of all results")
    installing = commands.add_parser("install", help="install the subject and the control of each row")
    searching = commands.add_parser("search", help="search the subject of each row, and then its control")
    for command in installing, searching:
        command.add_argument("rows", nargs="+", choices=names, metavar="ROW")
        command.add_argument("--only", choices=["subject", "control"], help="omit the other one")
    searching.add_argument("--time", default="10m", help="limit of each search; default: 10m")
    searching.add_argument("--seed", type=int, help="default: a random one for each search")
    searching.add_argument("--nemesis", action="store_true", help="run Jepsen's nemesis instead of the search")
    other = commands.add_parser("minos", help="run another command of Minos on a row, such as probe, or run healthy")
    other.add_argument("--control", action="store_true", help="on the control instead of the subject")
    other.add_argument("row", choices=names, metavar="ROW")
    other.add_argument("words", nargs=argparse.REMAINDER, metavar="COMMAND ...")
    return top


def sides(row: Row, only: str | None) -> list[Store]:
    chosen = [store for store in (row.subject, row.control) if store and only in (None, store.side)]
    if not chosen:
        raise Problem(f"{row.name} has no control.")
    return chosen


def main() -> int:
    rows = read_rows()
    arguments = parser(list(rows)).parse_args()
    if arguments.command == "list":
        for store in (store for row in rows.values() for store in sides(row, None)):
            store.system_file()
            print(f"{store.row:20}{store.side:9}{store.keys['system']} {store.label()}")
    elif arguments.command == "table":
        stores = {(store.row, store.side.upper()): store for row in rows.values() for store in sides(row, None)}
        recorded = [results.judged_again(stores[r["subject"], r["part"]], r, arguments.work)
                    for r in map(results.upgraded, trials.read(arguments.results))
                    if (r["subject"], r["part"]) in stores]
        print(results.table(list(rows.values()), recorded))
    elif arguments.command == "minos":
        [store] = sides(rows[arguments.row], "control" if arguments.control else "subject")
        directory, environment = install(store, arguments.work)
        os.chdir(directory)
        minos = arguments.checkout / "minos"
        os.execve(minos, [minos, *arguments.words, "--system", "system.yaml"], environment)
    else:
        trials.Stop.listen()
        return max([each(store, arguments) for name in arguments.rows for store in sides(rows[name], arguments.only)])
    return 0


def each(store: Store, arguments: argparse.Namespace) -> int:
    """Installs or searches one store. Its failure does not end a long series."""
    if trials.Stop.number:
        return 130
    try:
        if arguments.command == "install":
            print(install(store, arguments.work)[0], flush=True)
            return 0
        result = search(store, arguments)
    except (Problem, OSError) as problem:
        print(problem, file=sys.stderr)
        return 3
    trials.append(arguments.results, result)
    print("  " + results.outcome(store, [result]).text, flush=True)
    return 130 if trials.Stop.number else 3 if result["exit"] == 3 else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (Problem, OSError) as error:
        print(error, file=sys.stderr)
        sys.exit(3)
    except KeyboardInterrupt:
        sys.exit(130)
