"""Measure 'minos search', with no scenario given; planted-bugs/README.md has the parts and their defaults.
Exit code: 0 if three in four planted bugs were found in time, every written scenario showed its mistake and every
correct store passed, otherwise 1; 3 if the measurement failed, and 64 for a wrong option."""

import argparse
import functools
import os
import re
import shutil
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

import trials
from subjects import STORES, Subject, plan
from trials import GRACE_SECONDS, Query, Record, Stop, Trial

LIMITS = {"BENCHMARK": 180, "NEMESIS": 180, "PLANTED": 300, "BASELINE": 180, "REAL": 300, "ALARMS": 900,
          "SCENARIOS": 600, "CONTROLS": 600}
# Tune the search with other seeds.
SEEDS = [101, 102, 103]
# The seeds of one trial's commands are this far apart, so that trials share none.
SEED_STEP = 1000
# Elections depend on chance, so a written scenario may need several runs.
SCENARIO_RUNS = 5
# A search that finds nine in ten bugs finds fewer than 18 of 24 in under 1 % of measurements (binomial distribution).
LEAST_FOUND = 3 / 4
# Each published bug of a store, from docs/findings, has a pattern for a finding and one for the crashed node's log.
WRITTEN_UP = {
    "etcd": [
        ("panic: failed to find local ID", "failed to find local ID"),
        (r"panic: runtime error: invalid memory address|\[signal SIGSEGV", "failed to defragment"),
    ],
}


@dataclass
class Attempt:
    """Chooses the commands of one trial, and judges their findings."""

    part: str
    subject: Subject
    limit: int
    trial: Trial
    query: Query

    def left(self) -> int:
        return max(1, self.limit - int(self.trial.seconds()))

    def goes_on(self) -> bool:
        return not self.trial.found and self.trial.seconds() < self.limit and not Stop.number

    def add(self, run: Path, finding: Record) -> bool:
        findings = functools.partial(self.trial.ask, self.query, "findings", run)
        counts = self.subject.explains(run, self.trial.home, findings)
        if is_written_up(self.subject.name, finding, run):
            finding["published"] = True
        (self.trial.found if counts else self.trial.unrelated).append(finding)
        return counts

    def search(self, seed: int, replays: int) -> None:
        """If an unrelated finding ends a search, another gets the rest of the time."""
        options = [] if self.part == "ALARMS" else ["--stop-at-violation", "--replays=0"]
        options += ["--with=strict-disk"] if self.subject.store in ("paxos", "txn") else []
        while self.goes_on():
            out, before, left = self.trial.home / f"seed-{seed}", self.trial.seconds(), self.left()
            outcomes = self.trial.outcomes.copy()
            result = self.trial.search([f"--seed={seed}", f"--time={left}s", *options], out, left + GRACE_SECONDS)
            if not result:
                # A failed search is a miss, so that no trial is repeated until it goes well. Its passes do not count.
                self.trial.outcomes = outcomes
                self.trial.unrelated.append({"description": "the search failed", "seconds": self.trial.seconds()})
            if not result.get("findings"):
                return
            for entry in result["findings"]:
                finding = self.trial.finding(entry, out)
                finding["seconds"] += before
                if self.add(self.trial.work / finding["run"], finding) and "disk" in self.subject.tags:
                    scenario = Path(result["report"]).parent / entry["reproduction"]["scenario"]
                    reproduced = sum(self.reproduces(scenario, entry["key"]) for _ in range(replays))
                    finding.update(replays=replays, reproduced=reproduced)
            seed += SEED_STEP

    def reproduces(self, scenario: Path, key: str) -> bool:
        directory = self.trial.run(scenario, ["--network=namespace"], GRACE_SECONDS).get("directory")
        return bool(directory) and any(shown["key"] == key for shown in self.trial.ask(self.query, "shown", directory))

    def nemesis(self, seed: int) -> None:
        while self.goes_on():
            self.test(self.trial.next_nemesis_test(self.query, seed))

    def written(self, seed: int) -> None:
        """Runs the subject's scenario until the mistake shows, or until the correct store has a verdict."""
        file = STORES / self.subject.store / "scenarios" / f"{self.subject.scenario}.yaml"
        for number in range(SCENARIO_RUNS):
            if self.goes_on() and (self.part == "SCENARIOS" or not self.trial.outcomes["expected"]):
                self.test(file, f"--seed={seed + SEED_STEP * number}")

    def test(self, scenario: Path, *options: str) -> None:
        run = self.trial.run(scenario, ["--stop-at-violation", *options], self.left())
        self.trial.outcomes[run.get("outcome", "")] += 1
        if run.get("outcome") == "violated":
            symptoms = self.trial.ask(self.query, "findings", run["directory"])
            description = symptoms[0]["description"] if symptoms else "violation"
            self.add(Path(run["directory"]), {"description": description, "seconds": self.trial.seconds()})


def measure(part: str, subject: Subject, seed: int, options: argparse.Namespace, query: Query) -> Record:
    name = f"{subject.name} in {subject.scenario}" if part == "CONTROLS" else subject.name
    for record in trials.read(options.results) if options.results else []:
        if (record["part"], record["subject"], record["seed"]) == (part, name, seed):
            return record
    work = options.out.resolve()
    home = work / re.sub(r"\W+", "-", f"{part.lower()}-{name}-{seed}")
    if home.exists():
        shutil.rmtree(home)
    home.mkdir(parents=True)
    path = {"PATH": f"{options.old_etcd.resolve()}:{os.environ['PATH']}"} if part == "REAL" else {}
    trial = Trial(query("command"), subject.system_option(home), work, home, os.environ | path)
    attempt = Attempt(part, subject, LIMITS[part] if options.limit is None else options.limit, trial, query)
    if part in ("BASELINE", "NEMESIS"):
        attempt.nemesis(seed)
    elif part in ("SCENARIOS", "CONTROLS"):
        attempt.written(seed)
    else:
        attempt.search(seed, options.replays)
    if Stop.number:
        sys.exit(128 + Stop.number)
    record = trial.record(part=part, subject=name, tags=list(subject.tags), seed=seed, limit=attempt.limit)
    if options.results:
        trials.append(options.results, record)
    return record


def is_written_up(store: str, finding: Record, run: Path) -> bool:
    """Every node that crashed must have logged the cause itself."""
    crashed = re.findall(r"(\w+) (?:reports a crash|crashed with exit code)", finding.get("sentence", ""))
    causes = [cause for pattern, cause in WRITTEN_UP.get(store, []) if re.search(pattern, finding["description"])]
    return bool(crashed) and any(all(trials.is_logged(cause, run, node) for node in crashed) for cause in causes)


def fails(record: Record) -> bool:
    """Tells whether a trial shows a fault of Minos or of a written scenario, whatever the other trials show."""
    found, untested = record["found"], not record["episodes"]["passed"]
    if record["part"] in ("ALARMS", "CONTROLS"):
        untested = untested or not trials.has_verdict(record)
        return untested or not all(each.get("published") for each in found)
    return not found and (untested or record["part"] == "SCENARIOS")


def in_time(records: list[Record]) -> list[bool]:
    return [trials.detection(record) is not None for record in records]


def mean_time(records: list[Record]) -> float:
    """A miss adds its limit and no finding, which is right if a finding is equally likely in every second."""
    times = [trials.detection(record) for record in records]
    spent: float = sum(record["limit"] if time is None else time for record, time in zip(records, times))
    return spent / sum(time is not None for time in times)


def figure(part: str, records: list[Record]) -> str:
    found = in_time(records)
    mean = f"; mean time to a finding {mean_time(records):.0f} s" if any(found) else ""
    return f"{part}: found {sum(found)} of {len(found)} in time{mean}"


def figures(records: list[Record]) -> list[str]:
    return [figure(part, own) for part in LIMITS
            if part not in ("ALARMS", "CONTROLS") and (own := [each for each in records if each["part"] == part])]


def exit_code(records: list[Record]) -> int:
    found = in_time([record for record in records if record["part"] == "PLANTED"])
    return int(any(map(fails, records)) or sum(found) < LEAST_FOUND * len(found))


def text(record: Record) -> str:
    findings = [f"{each['description']}, after {each['seconds']:.0f} s" for each in record["found"]]
    findings += ["after the limit"] if findings and trials.detection(record) is None else []
    findings += [f"not counted: {each['description']}" for each in record["unrelated"]]
    counts = "{part:9} {subject:30} {seed} {seconds:4.0f} s, {episodes[all]:3} episodes, {episodes[passed]:3} passed: "
    return counts.format_map(record) + ("; ".join(dict.fromkeys(findings)) or "nothing")


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        self.exit(64, f"hunt: {message}\n")


def parse(words: list[str]) -> argparse.Namespace:
    def numbers(word: str) -> list[int]:
        return [int(number) for number in word.split(",")]

    parser = Parser(prog="hunt search", description=__doc__)
    add = parser.add_argument
    add("names", nargs="*", metavar="SYSTEM", help="such as StaleRead, etcd, a bug of a benchmark; raft, paxos, txn or "
        "disk for several; none, paxos-none and txn-none for the correct stores; default: all")
    parts = ", ".join(LIMITS).lower()
    add("--parts", type=lambda word: word.upper().split(","), action="extend", help=f"any of {parts}; default: all")
    add("-V", "--version", action="version", version="", help=argparse.SUPPRESS)
    add("--set-aside", action="store_true", help="only the bugs of the benchmarks that are set aside from tuning")
    add("--seed", type=numbers, action="extend", help="default: 101; for benchmark and nemesis, 101,102,103")
    add("--limit", type=int, metavar="SECONDS", help="time limit of each trial; default: that of its part")
    add("--old-etcd", type=Path, metavar="DIR", help="directory of an etcd before 3.4.21, which the part 'real' needs")
    add("--replays", type=int, default=0, metavar="N", help="replay the finding of each disk bug N times")
    add("--results", type=Path, metavar="FILE", help="add each trial to this file, and skip those that it already has")
    add("--out", type=Path, default="runs/evidence", metavar="DIR", help="directory for the runs; default: %(default)s")
    options = parser.parse_intermixed_args(words)
    if not set(options.parts or []) <= set(LIMITS):
        parser.error(f"--parts takes {parts}.")
    if options.old_etcd and not shutil.which("etcd", path=options.old_etcd):
        parser.error(f"There is no program 'etcd' in {options.old_etcd}.")
    return options


def main(java: list[str], options: argparse.Namespace) -> int:
    query = trials.queries(java)

    def is_chosen(subject: Subject) -> bool:
        is_named = not options.names or not {subject.name, *subject.tags}.isdisjoint(options.names)
        return is_named and (not options.set_aside or "set-aside" in subject.tags)

    Stop.listen()
    records = []
    for part, subject in plan(query("bugs"), is_chosen):
        if part in (options.parts or LIMITS) and (part != "REAL" or options.old_etcd):
            for seed in options.seed or (SEEDS if part in ("BENCHMARK", "NEMESIS") else SEEDS[:1]):
                records.append(measure(part, subject, seed, options, query))
                print(text(records[-1]), flush=True)
    if not records:
        raise ValueError("None of these parts has a system of that name.")
    for line in figures(records):
        print(line)
    return exit_code(records)


if __name__ == "__main__":
    try:
        # planted-bugs/hunt passes the command that starts its JVM, and then its own arguments.
        split = sys.argv.index("search")
        sys.exit(main(sys.argv[1:split], parse(sys.argv[split + 1:])))
    except Exception as error:  # Python's own exit code, 1, would look like a result.
        print(f"hunt: {error}", file=sys.stderr)
        sys.exit(3)
