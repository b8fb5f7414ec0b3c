#!/usr/bin/env python3
"""Measures how often the `finding.yaml` of twelve findings fails. It skips the steps that its results already have."""

import argparse
import json
import os
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

import nemesis
import pages
import trials
from stores import Problem, install, read_rows
from subjects import Subject
from trials import ROOT, Record

# Nothing is tuned on the bugs that are set aside.
TUNED = ["snapshot-not-synced", "late-vote-counted", "vote-by-length", "zookeeper-4925", "etcd-9775", "redis-10737"]
SET_ASIDE = ["ack-before-fsync", "ack-of-whole-log", "tail-kept-after-conflict", "ratis-2001", "rocksdb-6949",
             "rocksdb-6288"]
SEEDS = [202, 301, 101, 102]
STEPS = ["find", "reproduce", "fix"]


@dataclass(frozen=True)
class Bug:
    """A row of rows.toml, or else a mistake of the planted Raft store."""

    name: str
    work: Path

    @property
    def scenario(self) -> Path:
        return ROOT / "evidence" / "scenarios" / f"{self.name}.yaml"

    def search(self, seed: int, results: Path) -> None:
        command: list[object]
        if self.name in read_rows():
            command = [ROOT / "evidence/run.py", "--work", self.work, "--results", results, "search", self.name,
                       "--only=subject", "--time=4m"]
        else:
            command = [ROOT / "planted-bugs/hunt", "search", self.name, "--parts=benchmark", "--out", self.work,
                       "--results", results]
        subprocess.run([*map(str, command), f"--seed={seed}"], cwd=ROOT)

    def minos(self, is_fixed: bool, out: Path, *words: object) -> int:
        """Runs a command on the store with the bug, or on the fixed one."""
        out.mkdir(parents=True, exist_ok=True)
        if row := read_rows().get(self.name):
            directory, environment = install(row.control if is_fixed and row.control else row.subject, self.work)
            system = "system.yaml"
        else:
            directory, environment = ROOT, dict(os.environ)
            system = Subject("none" if is_fixed else self.name, store="raft").system_option(out)
        with (out / "output").open("w") as output:
            return subprocess.run([ROOT / "minos", *map(str, words), f"--system={system}", f"--out={out}"],
                                  cwd=directory, env=environment, stdout=output, stderr=output).returncode


def find(bug: Bug) -> Record:
    """Returns the first finding of the bug. It is the input of the measurement, and is kept with the runs."""
    results = bug.work / "searches.jsonl"
    for seed in *SEEDS[:1 if bug.scenario.exists() else None], None:
        searches = [search for search in trials.read(results) if search["subject"] == bug.name]
        if found := [finding for search in searches for finding in search["found"]]:
            return dict(found[0])
        if seed is not None and all(search["seed"] != seed for search in searches):
            bug.search(seed, results)
    return written(bug)


def written(bug: Bug) -> Record:
    """Stands in for a finding of a bug that no search has found: a failed run of the bug's own scenario."""
    out = bug.work / f"{bug.name}-written"
    for _ in SEEDS if bug.scenario.exists() else []:
        if not failures(out):
            bug.minos(False, out, "run", bug.scenario)
    if found := failures(out):
        return found[0]
    raise Problem(f"No search has found {bug.name}.")


def failures(out: Path) -> list[Record]:
    return [{"key": finding["key"], "run": str(run), "strategy": "written"}
            for run in runs(out) for finding in nemesis.queries(ROOT)("findings", run)]


def runs(out: Path) -> list[Path]:
    return sorted(file.parent for file in (out / "latest").resolve().rglob("verdict.json"))


def seconds(run: Path) -> float:
    return float(json.loads((run / "run.json").read_bytes())["millis"]) / 1000


def reproduce(bug: Bug, out: Path, times: int) -> Record:
    """Only the replays after `shrink` count, and their symptoms are compared here, not by Minos."""
    finding = find(bug)
    symptom = "symptom: '" + finding["key"].replace("'", "''") + "'\n"
    failed = bug.work / finding["run"]
    episode = next((file for file in failed.glob("finding*.yaml") if symptom in file.read_text()), failed)
    began = time.monotonic()
    bug.minos(False, out / "shrink", "shrink", episode)
    made = round(time.monotonic() - began)
    # If nothing has failed, the user is left with the search's own file.
    scenario = next((out / "shrink").glob("shrink/2*/finding.yaml"), episode)
    bug.minos(False, out / "before", "replay", scenario, f"--times={times}")
    query = nemesis.queries(ROOT)
    return {"key": finding["key"], "strategy": finding["strategy"], "made": made,
            "scenario": str(scenario.relative_to(bug.work)), "text": scenario.read_text() if scenario.is_file() else "",
            "runs": [{"seconds": seconds(run), "symptoms": [shown["key"] for shown in query("shown", run)],
                      "outcome": json.loads((run / "verdict.json").read_bytes())["outcome"]}
                     for run in runs(out / "before")]}


def fix(bug: Bug, out: Path, scenario: str) -> Record:
    code = bug.minos(True, out / "after", "replay", bug.work / scenario)
    return {"fixed": [{"exit": code, "seconds": seconds(run)} for run in runs(out / "after")]}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="BUG", default=TUNED + SET_ASIDE, help="default: all twelve")
    parser.add_argument("--until", choices=STEPS, default="fix", help="the last step; default: fix")
    parser.add_argument("--times", type=int, default=5, help="replays of each file; default: 5")
    parser.add_argument("--work", type=lambda path: Path(path).resolve(), default=ROOT / "runs" / "track-record",
                        help="directory for the stores and the runs; default: runs/track-record")
    parser.add_argument("--results", type=Path, default=trials.DATA / "reproductions.jsonl",
                        help="file to which each step adds a line; default: evidence/data/reproductions.jsonl")
    options = parser.parse_args()
    options.work.mkdir(parents=True, exist_ok=True)
    commit = trials.commit()
    for step in STEPS[:STEPS.index(options.until) + 1]:
        for name in options.names:
            bug, out = Bug(name, options.work), options.work / time.strftime(f"{name}-%Y%m%d-%H%M%S")
            known = pages.by_subject(trials.read(options.results)).get(name, {})
            identity = {"subject": name, "tuned": name in TUNED, "minos": commit}
            if step == "find" and not known:
                find(bug)
            elif step == "reproduce" and "runs" not in known:
                trials.append(options.results, identity | reproduce(bug, out, options.times))
            elif step == "fix" and "fixed" not in known:
                trials.append(options.results, identity | fix(bug, out, known["scenario"]))


if __name__ == "__main__":
    try:
        main()
    except (Problem, OSError) as error:
        print(error, file=sys.stderr)
        sys.exit(3)
    except KeyboardInterrupt:
        sys.exit(130)
