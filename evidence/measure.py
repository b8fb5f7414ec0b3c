#!/usr/bin/env python3
"""Measures one commit for the pages in docs/evidence. It can be stopped, and continues when it is run again."""

import argparse
import fcntl
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import pages
from planted import SEEDS
from trials import DATA, ROOT

RECORD = DATA / "build.json"

# Arguments of `planted-bugs/hunt search`. A trial that an earlier line has run is not run again.
# Those that decide the exit code come first.
SEARCHES = (
    "--parts planted --limit 180",
    "--parts alarms --limit 180 none paxos-none txn-none",
    "--parts alarms --limit 240 minos etcd",
    "--parts benchmark --set-aside --seed 101",
    "--parts benchmark --seed 101 raft txn",
)


def output(*command: str) -> str:
    return subprocess.run(command, cwd=ROOT, check=True, text=True, capture_output=True).stdout.strip()


def machine() -> str:
    memory = os.sysconf("SC_PAGE_SIZE") * os.sysconf("SC_PHYS_PAGES") / 2**30
    java = " ".join(output("java", "--version").split()[:2]).replace("openjdk", "OpenJDK")
    return f"{len(os.sched_getaffinity(0))} cores, {memory:.0f} GiB and {java}"


def note(**fields: object) -> None:
    RECORD.write_text(json.dumps((json.loads(RECORD.read_text()) if RECORD.exists() else {}) | fields) + "\n")


def choose(revision: str | None, seeds: int | None, work: Path) -> str:
    """Returns the commit to measure. The data of any other moves away, so that no page mixes two builds."""
    earlier = json.loads(RECORD.read_text()) if RECORD.exists() else {}
    commit = output("git", "rev-parse", "--short=8", "--verify", (revision or earlier.get("commit", "HEAD")) + "^0")
    if commit != earlier.get("commit"):
        aside = tempfile.mkdtemp(prefix="data-", dir=work)
        for file in filter(Path.exists, (DATA / "search.jsonl", DATA / "writes.tsv", RECORD)):
            shutil.move(file, aside)
        DATA.mkdir(exist_ok=True)
        note(commit=commit, machine=machine())
    if seeds:
        note(seeds=seeds, complete=False)
    return commit


def freeze(commit: str, work: Path) -> Path:
    """Builds the commit apart from the checkout, which may change meanwhile."""
    build = work / "build"
    if not (work / "built").exists():
        shutil.rmtree(build, ignore_errors=True)
        output("git", "clone", "--quiet", "--no-checkout", ".", str(build))
        output("git", "-C", str(build), "checkout", "--quiet", commit)
        subprocess.run("mvn -B -q -T 2 -DskipTests -pl planted-bugs -am package".split(), cwd=build, check=True)
        # Makes the class archives, so that no trial spends its time on them.
        output(str(build / "minos"), "warm-up")
        (work / "built").touch()
    return build


def measure(build: Path, work: Path, lock: int) -> int:
    """Returns 1 if a search of a correct store found something, or too many planted bugs were missed."""
    writes = DATA / "writes.tsv"
    if not writes.exists():
        classes = ":".join("scenarios/target/" + part for part in ("test-classes", "classes", "lib/*"))
        benchmark = "dev.minos.cli.bench.WarmWritesBench"
        tuning = ["-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseSerialGC"]
        options = [*tuning, "-Drounds=9", f"-Dresults={writes}", "-cp", classes]
        subprocess.run(["java", *options, benchmark, "./minos", "etcd"], cwd=build, check=True)
    worst = 0
    further = SEEDS[1:json.loads(RECORD.read_text()).get("seeds")]
    for arguments in *SEARCHES, *(f"--parts benchmark --set-aside --seed {seed}" for seed in further):
        files = ["--results", str(DATA / "search.jsonl"), "--out", str(work / "trials")]
        # The search holds the lock too, in case it outlives this script.
        search = subprocess.run(["planted-bugs/hunt", "search", *arguments.split(), *files], cwd=build, pass_fds=[lock])
        if search.returncode != 1:
            search.check_returncode()
        worst = max(worst, search.returncode)
    note(complete=True)
    return worst


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", nargs="?", help="default: the commit of the present data, or else HEAD")
    parser.add_argument("--pages", action="store_true", help="measure nothing; write the pages from the data")
    parser.add_argument("--seeds", type=int, choices=range(1, len(SEEDS) + 1),
                        help="number of seeds for each bug that is set aside; default: as before, or 3 on a new commit")
    parser.add_argument("--work", type=Path, default=ROOT / "runs" / "evidence", help="for the build and the runs")
    options = parser.parse_args()
    code = 0
    try:
        if not options.pages:
            if shutil.which("etcd") is None:
                parser.exit(3, "measure.py: etcd is not on the PATH.\n")
            options.work.mkdir(parents=True, exist_ok=True)
            lock = os.open(options.work / "lock", os.O_CREAT | os.O_WRONLY)
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            commit = choose(options.commit, options.seeds, options.work)
            work = options.work.resolve() / commit
            code = measure(freeze(commit, work), work, lock)
    except BlockingIOError:
        parser.exit(3, "measure.py: another measurement is still running.\n")
    except KeyboardInterrupt:
        print("measure.py: stopped; run it again to continue.", file=sys.stderr)
        code = 130
    except subprocess.CalledProcessError as error:
        said = " ".join((error.stderr or f"exit code {error.returncode}").split())
        parser.exit(3, f"measure.py: '{' '.join(error.cmd)}' failed: {said}\n")
    if not RECORD.exists():
        parser.exit(3, "measure.py: nothing has been measured yet.\n")
    pages.write(DATA, ROOT / "docs" / "evidence")
    return code


if __name__ == "__main__":
    sys.exit(main())
