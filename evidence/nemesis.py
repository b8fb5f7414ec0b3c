"""Runs the tests of Jepsen's nemesis on a store, as the baseline of a search. The module planted-bugs draws them."""

import functools
import json
import math
import os
import re
from collections.abc import Callable
from pathlib import Path

import trials
from stores import Problem
from trials import Query


def seconds(time: str) -> int:
    match = re.fullmatch(r"([1-9]\d*)([smh])", time)
    if not match:
        raise Problem(f"With --nemesis, --time takes a whole number with s, m or h, such as 3m, not '{time}'.")
    return int(match[1]) * {"s": 1, "m": 60, "h": 3600}[match[2]]


@functools.cache
def queries(checkout: Path) -> Query:
    if not (checkout / "planted-bugs/target/classes/dev/minos/bugs/search/TrialQueries.class").exists():
        raise Problem(f"The nemesis is not built. In {checkout}, run: mvn -DskipTests -pl planted-bugs -am package")
    java = Path(os.environ["JAVA_HOME"], "bin", "java") if os.environ.get("JAVA_HOME") else "java"
    classes = ":".join(f"{checkout}/{module}/target/{part}"
                       for module in ("scenarios", "planted-bugs") for part in ("classes", "lib/*"))
    return trials.queries([str(java), "-XX:TieredStopAtLevel=1", "-cp", classes])


def run(trial: trials.Trial, query: Query, seed: int, limit: int, options: list[str],
        is_found: Callable[[list[trials.Record]], bool]) -> None:
    """Starts tests until the bug is found or the time is over. The last one runs to its end, as an episode does."""
    findings: list[trials.Record] = []
    while not is_found(findings) and trial.seconds() < limit and not trials.Stop.number:
        test = trial.run(trial.next_nemesis_test(query, seed), ["--stop-at-violation", *options], math.inf)
        if not test:
            # Minos refused the test or could not start, and would do so again.
            return
        trial.outcomes[test["outcome"]] += 1
        if test["outcome"] == "violated":
            directory = Path(test["directory"])
            findings += [_finding(trial, directory, symptom) for symptom in trial.ask(query, "findings", directory)]
    # The exit code of the last test says nothing about the earlier ones.
    if findings or trial.outcomes["expected"]:
        trial.exit = 1 if findings else 0


def _finding(trial: trials.Trial, run: Path, symptom: trials.Record) -> trials.Record:
    sentence = json.loads((run / "verdict.json").read_bytes())["sentence"]
    return {"description": symptom["description"], "seconds": round(trial.seconds(), 3), "key": symptom["key"],
            "sentence": sentence.replace(f"{trial.work}/", ""), "run": str(run.relative_to(trial.work)),
            "faults": _plan((run / "scenario.yaml").read_text()),
            "nodes": len(json.loads((run / "run.json").read_bytes())["nodes"])}


def _plan(scenario: str) -> list[str]:
    """Reads the plan of a scenario that Minos has written, which has one quoted step in each line."""
    steps = re.search(r"^plan:\n((?:  - .*\n)*)", scenario, re.MULTILINE)
    return re.findall(r"  - '(.*)'", steps[1]) if steps else []
