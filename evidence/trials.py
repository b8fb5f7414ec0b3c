"""Runs and records trials, each an attempt to find a bug in one store. README.md has the format of the records."""

import functools
import json
import math
import os
import re
import signal
import subprocess
import time
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parent.parent
DATA = ROOT / "evidence" / "data"
GRACE_SECONDS = 300

Record = dict[str, Any]
# A query is answered by the Java class TrialQueries.
Query = Callable[..., Any]


class Stop:
    """Notes a signal, so that the running command ends in order."""

    number = 0

    @classmethod
    def listen(cls) -> None:
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
            if signal.getsignal(number) != signal.SIG_IGN:
                signal.signal(number, lambda received, _: setattr(cls, "number", received))


def read(file: Path) -> list[Record]:
    return [json.loads(line) for line in file.read_text().splitlines()] if file.exists() else []


def append(file: Path, record: Record) -> None:
    with file.open("a") as lines:
        print(json.dumps(record), file=lines)


def commit(checkout: Path = ROOT) -> str:
    # With a shell, a machine without git records no commit instead of losing the trial.
    git = subprocess.run("git describe --always --dirty", shell=True, cwd=checkout, capture_output=True, text=True)
    return git.stdout.strip()


def queries(java: list[str]) -> Query:
    """Takes the command that starts a JVM with the classes of planted-bugs."""
    @functools.cache  # Each query starts a JVM, and its answer never changes.
    def query(*words: object) -> Any:
        command = [*java, "dev.minos.bugs.search.TrialQueries", *map(str, words)]
        answer = subprocess.run(command, capture_output=True, process_group=0)
        if answer.returncode:
            raise OSError(f"The query '{words[0]}' failed: " + answer.stderr.decode().partition("\n")[0])
        return json.loads(answer.stdout)

    return query


def has_verdict(record: Record) -> bool:
    """Tells whether the trial's last command ended with a verdict. Older records have no exit code."""
    return record.get("exit", 0) in (0, 1)


def detection(trial: Record) -> float | None:
    """The seconds until the bug was found. An episode that ends after the limit is too late."""
    times: list[float] = [finding["seconds"] for finding in trial["found"] if finding["seconds"] <= trial["limit"]]
    return min(times, default=None)


# A running search is read every few seconds, and the logs of a kept episode do not change.
@functools.cache
def is_logged(pattern: str, run: Path, node: str = "*") -> bool:
    return any(re.search(pattern, log.read_text(errors="replace")) for log in run.glob(f"nodes/{node}/*.log"))


def journal(out: Path, kind: str) -> list[Record]:
    """Returns a search's entries of one kind so far. The last line of a journal is empty, or is being written."""
    return [entry[kind] for file in out.glob("search-*/journals/*.jsonl")
            for entry in map(json.loads, file.read_bytes().split(b"\n")[:-1]) if kind in entry]


def first_strategy(episodes: list[Record], finding: Record) -> str:
    """Names the strategy whose episode showed a finding first. It is empty if the journal does not say."""
    name = finding["key"] + finding["run"]
    return next((str(episode.get("strategy", "")) for episode in episodes
                 if name in episode.get("results", {}).get("findings", [])), "")


@dataclass
class Trial:
    """The commands of one trial write to `home`, which is below `work`. The caller decides which findings count."""

    minos: list[str]
    system: str
    work: Path
    home: Path
    environment: dict[str, str] | None = None
    cwd: Path | None = None
    began: float = field(default_factory=time.monotonic)
    outcomes: Counter[str] = field(default_factory=Counter)
    strategy_millis: Counter[str] = field(default_factory=Counter)
    steps: set[str] = field(default_factory=set)
    struck: set[str] = field(default_factory=set)
    found: list[Record] = field(default_factory=list)
    unrelated: list[Record] = field(default_factory=list)
    exit: int | None = None

    def seconds(self) -> float:
        return time.monotonic() - self.began

    def ask(self, query: Query, *words: object) -> Any:
        """The start of a JVM for a query is not charged to the trial."""
        before = self.seconds()
        answer = query(*words)
        self.began += self.seconds() - before
        return answer

    def run(self, scenario: Path, options: list[str], limit: float) -> Record:
        """Returns the result of the scenario's run, or an empty one."""
        runs = self.command(["run", str(scenario), *options], self.home, limit).get("scenarios")
        return dict(runs[0]) if runs else {}

    def next_nemesis_test(self, query: Query, seed: int) -> Path:
        number = self.outcomes.total() + 1
        file = self.home / f"test-{number}.yaml"
        file.write_text(self.ask(query, "nemesis", seed, number))
        return file

    def command(self, words: list[str], out: Path, limit: float, is_done: Callable[[], bool] = lambda: False) -> Record:
        """Returns the command's JSON document, or an empty one. An interrupted command reports what it has seen."""
        command = [*self.minos, *words, f"--system={self.system}", "--json", f"--out={out}"]
        result = self.home / "result.json"
        asked = started = self.seconds()
        # Minos gets a process group of its own, because a signal that reached the nodes would look like their crash.
        with result.open("w") as document, (self.home / "output").open("a") as output, \
                subprocess.Popen(command, cwd=self.cwd, env=self.environment, stdin=subprocess.DEVNULL,
                                 stdout=document, stderr=output, process_group=0) as minos:
            try:
                while minos.poll() is None and not Stop.number and self.seconds() < started + limit:
                    time.sleep(0.05)
                    if self.seconds() > asked + 2:
                        asked = self.seconds()
                        if is_done():
                            break
            finally:
                minos.terminate()
                try:
                    minos.wait(GRACE_SECONDS)
                except subprocess.TimeoutExpired:
                    minos.kill()
        self.exit = minos.returncode
        return dict(json.loads(result.read_bytes().strip() or "{}"))

    def search(self, options: list[str], out: Path, limit: float = math.inf,
               is_done: Callable[[], bool] = lambda: False) -> Record:
        document = self.command(["search", *options], out, limit, is_done)
        for episode in journal(out, "episode"):
            self.outcomes[episode["conclusion"]] += 1
            if "strategy" in episode:
                self.strategy_millis[episode["strategy"]] += episode["millis"]
            self.steps.update(episode["steps"])
            if episode["finding"] or episode["conclusion"] == "expected":
                self.struck.update(strike.partition(" at ")[2] for strike in episode["struck"] if " at " in strike)
        return document

    def finding(self, entry: Record, out: Path) -> Record:
        """Returns the record of a finding of the search in `out`."""
        run = next(out.glob("search-*")) / entry["run"]
        reproduction = entry["reproduction"]
        return {"description": entry["description"], "seconds": entry["afterMillis"] / 1000, "key": entry["key"],
                "sentence": entry["sentence"].replace(f"{self.work}/", ""), "run": str(run.relative_to(self.work)),
                "faults": [] if reproduction["withoutFaults"] else reproduction["plan"],
                "nodes": len(json.loads((run / "run.json").read_bytes())["nodes"]),
                "strategy": first_strategy(journal(out, "episode"), entry)}

    def record(self, checkout: Path = ROOT, **identity: object) -> Record:
        episodes, passed = self.outcomes.total(), self.outcomes["expected"]
        return identity | {
            "seconds": round(self.seconds(), 3), "found": self.found, "unrelated": self.unrelated,
            "episodes": {"all": episodes, "passed": passed, "undecided": episodes - passed - self.outcomes["violated"]},
            "strategies": {name: millis / 1000 for name, millis in self.strategy_millis.most_common()},
            "steps": len(self.steps | self.struck), "struck": len(self.struck), "load": round(os.getloadavg()[0], 1),
            "minos": commit(checkout), "exit": self.exit, "directory": str(self.home.relative_to(self.work))}
