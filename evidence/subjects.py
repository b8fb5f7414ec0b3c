"""Lists the trials of `planted-bugs/hunt search`, and the stores on which they run."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

from trials import ROOT, Record

STORES = ROOT / "planted-bugs"
CORRECT = {"none": "raft", "lease-none": "raft", "paxos-none": "paxos", "txn-none": "txn"}


@dataclass(frozen=True)
class Subject:
    """A subject is either a `system` that Minos knows, or a `store` of planted-bugs with the mistake `name`."""

    name: str
    system: str = ""
    store: str = ""
    scenario: str = ""
    tags: tuple[str, ...] = ()

    def control(self) -> "Subject":
        raft = "lease-none" if self.name.startswith("lease-") else "none"
        return Subject(raft if self.store == "raft" else f"{self.store}-none", store=self.store, scenario=self.scenario)

    def system_option(self, home: Path) -> str:
        if self.system:
            return self.system
        stores, decisions = (str(path).replace("'", "''") for path in (STORES, home / "decisions.txt"))
        (home / "system.yaml").write_text(
            (STORES / self.store / "system.yaml").read_text()
            .replace("{here}/planted-bugs", stores)
            .replace("--mistake=none", "--mistake=" + ("none" if self.name == f"{self.store}-none" else self.name))
            .replace("--decisions=/dev/null", f"'--decisions={decisions}'"))
        return str(home / "system.yaml")

    def explains(self, run: Path, home: Path, symptoms: Callable[[], list[Record]]) -> bool:
        """Tells whether the failure of a run counts as a finding of the subject's bug."""
        if self.system in ("minos", "etcd") or self.name in CORRECT:
            return True
        if self.system:
            # Each bug in Minos' nodes corrupts data, while a crash or a stall can have any cause.
            return any(symptom["corrupts"] for symptom in symptoms())
        # A process logs its boot id when it starts, and records it when it first decides wrongly.
        decisions = home / "decisions.txt"
        boots = decisions.read_bytes().splitlines() if decisions.exists() else []
        logs = map(Path.read_bytes, run.glob("nodes/*/*.log"))
        return any(b", boot " + boot + b"\n" in log for log in logs for boot in boots)


def plan(bugs: list[Record], is_chosen: Callable[[Subject], bool]) -> list[tuple[str, Subject]]:
    """Returns parts with their subjects. A search and Jepsen's nemesis alternate, so a change in the load hits both."""
    return list(dict.fromkeys((part, subject.control() if part == "CONTROLS" else subject)
                              for subject, parts in _subjects(bugs) if is_chosen(subject) for part in parts))


def _subjects(bugs: list[Record]) -> Iterator[tuple[Subject, list[str]]]:
    for store in "raft", "paxos", "txn":
        for row, line in enumerate((STORES / store / "mistakes.tsv").read_text().splitlines()[1:], start=1):
            name, scenario, _, _, area = line.split("\t")
            aside = row % 3 == 0
            yield (Subject(name, store=store, scenario=scenario, tags=(store, "set-aside" if aside else "tuned", area)),
                   ["BENCHMARK", "SCENARIOS", "NEMESIS", "CONTROLS"])
    for bug in bugs:
        yield Subject(bug["name"], bug["system"]), ["PLANTED", "BASELINE"] if bug["baseline"] else ["PLANTED"]
    yield Subject("old etcd", "etcd"), ["REAL"]
    yield from ((Subject(name, store=store), ["ALARMS"]) for name, store in CORRECT.items())
    yield from ((Subject(name, name), ["ALARMS"]) for name in ("minos", "etcd"))
