"""Tells a row's bug from other findings, and makes the table."""

import re
from dataclasses import dataclass
from pathlib import Path

import pages
import trials
from stores import Problem, Row, Store
from trials import Record

# A published bug counts only if it is found within this time.
LIMIT_SECONDS = 600
# The tag of a result of Jepsen's nemesis, which ran in place of a search.
NEMESIS = "nemesis"


def upgraded(line: Record) -> Record:
    """Converts a line that release 0.4.0 wrote. Its findings must then be judged again."""
    if "row" not in line:
        return line
    rest = dict(line)
    return {"part": rest.pop("side").upper(), "subject": rest.pop("row"), "tags": [], "limit": LIMIT_SECONDS,
            "found": [], "unrelated": rest.pop("findings"),
            "episodes": {"all": rest.pop("episodes"), "passed": rest.pop("passed")}} | rest


def latest(entries: list[Record]) -> list[Record]:
    """Returns a journal's last entry for each finding. One episode can have several findings."""
    return list({(entry["run"], entry["key"]): entry for entry in entries}.values())


def judge(store: Store, findings: list[Record], work: Path) -> tuple[list[Record], list[Record]]:
    """Returns the findings of the row's bug, and the others. Logs are read only for a new pattern."""
    pattern = store.keys.get("shows", {}).get("log")
    findings = [finding if pattern is None or pattern == finding.get("pattern")
                else finding | {"pattern": pattern, "logged": _is_logged(pattern, work / finding["run"])}
                for finding in findings]
    return [f for f in findings if is_the_bug(store, f)], [f for f in findings if not is_the_bug(store, f)]


def judged_again(store: Store, result: Record, work: Path) -> Record:
    found, unrelated = judge(store, result["found"] + result["unrelated"], work)
    return result | {"found": found, "unrelated": unrelated}


def _is_logged(pattern: str, run: Path) -> bool:
    if not run.is_dir():
        raise Problem(f"The logs in {run} are needed for the pattern '{pattern}'. Check --work, or search again.")
    return trials.is_logged(pattern, run)


def is_the_bug(store: Store, finding: Record) -> bool:
    shows = store.keys.get("shows")
    plan = "\n".join(finding["faults"])
    return (shows is not None
            and re.search(shows["symptom"], finding["key"]) is not None
            and re.search(shows.get("faults", ""), plan) is not None
            and not ("without" in shows and re.search(shows["without"], plan))
            and shows.get("nodes", finding["nodes"]) == finding["nodes"]
            and ("log" not in shows or finding["logged"]))


@dataclass(frozen=True)
class Outcome:
    """The searches of one store, added up."""

    text: str
    found_after: list[int]
    longest_test_seconds: int
    keys: frozenset[str] = frozenset()


NOT_SEARCHED = Outcome("not searched", [], 0)


def outcome(store: Store, results: list[Record], hiding: frozenset[str] = frozenset()) -> Outcome:
    """`hiding` has the keys of the bug in the subject. Another finding with such a key would hide it in a control."""
    own = [r for r in results
           if (r["subject"], r["part"].lower(), r["version"]) == (store.row, store.side, store.label())]
    if not own:
        return NOT_SEARCHED
    times, tested = [], []
    others: dict[str, str] = {}
    for result in own:
        hits = [round(finding["seconds"]) for finding in result["found"]]
        others |= {finding["key"]: finding["description"] for finding in result["unrelated"]}
        counts = result["episodes"]
        if hits:
            times.append(min(hits))
        elif any(finding["key"] in hiding for finding in result["unrelated"]):
            continue
        # A finding gives exit code 1 however little else was tested, so the search's own minimum is applied here.
        elif result["exit"] == 0 or result["exit"] == 1 and counts["passed"] >= max(3, counts["all"] / 3):
            tested.append(round(result["seconds"]))
    if times:
        text = f"found after {', '.join(map(str, sorted(times)))} s, in {len(times)} of {len(own)} searches"
    else:
        passed, episodes = (sum(r["episodes"][field] for r in own) for field in ("passed", "all"))
        seconds = sum(round(result["seconds"]) for result in own)
        failed = all(result["exit"] > 2 for result in own)
        verdict = "not found" if "shows" in store.keys else "searched"
        text = (f"{verdict if tested else 'the testbed failed' if failed else 'too little was tested'}: "
                f"{passed} of {episodes} episodes passed in {seconds} s")
    keys = frozenset(f["key"] for result in own for f in result["found"])
    # What follows a quotation mark is a piece of a log, which is too long for a table.
    brief = dict.fromkeys(other.partition(' "')[0] for other in others.values())
    return Outcome(text + "".join(f"; other finding: {other}" for other in brief),
                   times, max(tested, default=0), keys)


def table(rows: list[Row], results: list[Record]) -> str:
    lines = [["system", "version", "bug", "time to find", "command", "result of the control"]]
    baseline = [result for result in results if NEMESIS in result["tags"]]
    results = [result for result in results if NEMESIS not in result["tags"]]

    def beside(store: Store) -> str:
        nemesis = outcome(store, baseline)
        return "" if nemesis == NOT_SEARCHED else f". Jepsen's nemesis: {nemesis.text}"

    score = searched = 0
    for row in rows:
        subject, control_text = outcome(row.subject, results), "none"
        searched += row.published and subject != NOT_SEARCHED
        if row.control:
            control = outcome(row.control, results, subject.keys)
            control_text = f"{row.control.label()}: {control.text}{beside(row.control)}"
            soonest = min(subject.found_after, default=LIMIT_SECONDS + 1)
            score += (row.published and not control.found_after
                      and max(soonest, 1) <= min(LIMIT_SECONDS, control.longest_test_seconds))
        keys = row.subject.keys
        lines.append([keys["system"], row.subject.label(), keys.get("bug", "any"),
                      subject.text + (" (set aside)" if keys.get("set-aside") else "") + beside(row.subject),
                      f"`evidence/run.py search {row.name}`", control_text])
    remaining = sum(row.published for row in rows) - searched
    return (pages.table(*lines) + f"\n{score} of {searched} published bugs were found, and not in their controls."
            + (f" The search is not measured for {remaining} more." if remaining else ""))
