"""Run with: python3 -m unittest discover evidence"""

import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from results import NEMESIS, is_the_bug, judge, judged_again, latest, outcome, table, upgraded
from stores import Problem, Row, Store, read_rows
from trials import Record

ROWS = read_rows()
ETCD = ROWS["etcd-14370"]
assert ETCD.control is not None
CONTROL = ETCD.control
LOSS: Record = {"key": "lost-writes", "description": "writes are lost", "seconds": 40, "nodes": 1, "logged": False,
                "faults": ["1s +1s unsync-drop all"]}
CRASH = LOSS | {"key": "exit/2", "description": "a node exits"}


def with_one_set_aside() -> dict[str, Row]:
    header = "[published.rocksdb-6949]"
    text = Path(__file__).with_name("rows.toml").read_text().replace(header, header + "\nset-aside = true")
    with mock.patch.object(Path, "read_text", return_value=text):
        return read_rows()


def searched(store: Store, *findings: Record, **changes: int) -> Record:
    """The result starts in the format of 0.4.0, so every test also covers its conversion."""
    line = {"row": store.row, "side": store.side, "version": store.label(), "exit": 1 if findings else 0,
            "seconds": 600, "episodes": 30, "passed": 25, "findings": list(findings)} | changes
    return judged_again(store, upgraded(line), Path())


class ResultsTest(unittest.TestCase):
    def score(self, *results: Record) -> str:
        return table([ETCD], list(results)).splitlines()[-1].split(" published")[0]

    def test_every_control_differs_from_its_subject(self) -> None:
        for row in ROWS.values():
            if row.control:
                self.assertNotEqual((row.subject.keys["version"], row.subject.system_file()),
                                    (row.control.keys["version"], row.control.system_file()), row.name)

    def test_a_file_that_needs_debians_zookeeper_gets_it(self) -> None:
        rows = [row for row in ROWS.values() if "-cp, /usr/share/java/zookeeper.jar" in row.subject.system_file()]
        self.assertTrue(rows)
        for row in rows:
            self.assertIn("libzookeeper-java", row.subject.keys["debian"], row.name)

    def test_an_edit_that_no_longer_applies_is_refused(self) -> None:
        with self.assertRaises(Problem):
            Store("row", "control", ETCD.subject.keys | {"edits": {"no such text": ""}}).system_file()

    def test_only_a_row_that_asks_for_replays_spends_time_on_them(self) -> None:
        self.assertEqual(["--replays", "0"], ETCD.subject.options())
        self.assertEqual(["--replays", "3"], ROWS["jgroups-raft-208"].subject.options())

    def test_a_finding_is_the_bug_only_if_every_condition_holds(self) -> None:
        self.assertTrue(is_the_bug(ETCD.subject, LOSS))
        changes: list[Record] = [CRASH, {"nodes": 3}, {"faults": ["1s +1s pause n1"]}, {"faults": []}]
        for change in changes:
            self.assertFalse(is_the_bug(ETCD.subject, LOSS | change), change)
        self.assertFalse(is_the_bug(ROWS["etcd-11888"].subject, CRASH))
        self.assertTrue(is_the_bug(ROWS["etcd-11888"].subject, CRASH | {"logged": True}))
        stale = LOSS | {"key": "consistent/order"}
        self.assertFalse(is_the_bug(ROWS["jgroups-raft-208"].subject, stale))
        self.assertTrue(is_the_bug(ROWS["jgroups-raft-208"].subject, stale | {"faults": []}))

    def test_kafka_may_lose_records_when_several_brokers_lose_power(self) -> None:
        kafka = ROWS["kafka-966"].subject
        one = "0s +1s unsync-drop it"
        self.assertTrue(is_the_bug(kafka, LOSS | {"faults": [one, "then 1s +1s isolate others"]}))
        for faults in ["0s +1s unsync-drop all"], ["0s +1s unsync-drop others"], [one, "then 1s +1s unsync-drop n2"]:
            self.assertFalse(is_the_bug(kafka, LOSS | {"faults": faults}), faults)

    def test_a_finding_is_judged_again_by_a_changed_log_pattern(self) -> None:
        store = ROWS["etcd-11888"].subject
        old = [CRASH | {"run": "kept", "pattern": "another pattern"}]
        with tempfile.TemporaryDirectory() as name:
            work = Path(name)
            with self.assertRaises(Problem):
                judge(store, old, work)
            (work / "kept/nodes/n1").mkdir(parents=True)
            (work / "kept/nodes/n1/node.log").write_text("panic: state.commit 9 is out of range [1, 5]\n")
            new, _ = judge(store, old, work)
        self.assertTrue(is_the_bug(store, new[0]))
        self.assertEqual((new, []), judge(store, new, work / "deleted"))

    def test_searches_add_up_and_other_findings_are_named(self) -> None:
        results = [searched(ETCD.subject, LOSS), searched(ETCD.subject, CRASH), searched(CONTROL, LOSS)]
        self.assertEqual("found after 40 s, in 1 of 2 searches; other finding: a node exits",
                         outcome(ETCD.subject, results).text)

    def test_a_bug_counts_only_beside_a_control_that_was_tested(self) -> None:
        found = searched(ETCD.subject, LOSS)
        self.assertEqual("1 of 1", self.score(found, searched(CONTROL)))
        self.assertEqual("1 of 1", self.score(found, searched(CONTROL, CRASH)))
        self.assertEqual("0 of 1", self.score(found))
        self.assertEqual("0 of 1", self.score(found, searched(CONTROL), searched(CONTROL, LOSS)))
        self.assertEqual("0 of 1", self.score(found, searched(CONTROL, exit=2)))
        self.assertEqual("0 of 1", self.score(found, searched(CONTROL, exit=3)))
        self.assertEqual("0 of 1", self.score(found, searched(CONTROL, CRASH, passed=2)))
        self.assertEqual("0 of 1", self.score(found, searched(CONTROL, seconds=39)))

    def test_a_control_in_which_the_bug_would_be_hidden_does_not_count(self) -> None:
        found = searched(ETCD.subject, LOSS)
        blind = searched(CONTROL, LOSS | {"nodes": 3})
        self.assertEqual("0 of 1", self.score(found, blind))
        self.assertEqual("1 of 1", self.score(found, blind, searched(CONTROL)))

    def test_a_crash_does_not_hide_the_bug_in_the_same_episode(self) -> None:
        loss, crash = LOSS | {"run": "episode-1"}, CRASH | {"run": "episode-1"}
        replayed, later = loss | {"replays": 3}, loss | {"run": "episode-2"}
        self.assertEqual([replayed, crash, later], latest([loss, crash, replayed, later]))

    def test_a_row_that_was_not_searched_is_no_miss(self) -> None:
        text = table([ETCD, with_one_set_aside()["rocksdb-6949"]], [searched(ETCD.subject, LOSS), searched(CONTROL)])
        self.assertIn("| not searched (set aside) |", text)
        self.assertEqual("1 of 1 published bugs were found, and not in their controls. "
                         "The search is not measured for 1 more.", text.splitlines()[-1])

    def test_a_row_is_not_set_aside_because_it_is_like_one_that_is(self) -> None:
        self.assertIn("set-aside", with_one_set_aside()["rocksdb-6949"].subject.keys)
        self.assertNotIn("set-aside", with_one_set_aside()["rocksdb-6288"].subject.keys)

    def test_every_scenario_belongs_to_a_row_with_a_control(self) -> None:
        names = {file.stem for file in Path(__file__).with_name("scenarios").iterdir()}
        self.assertTrue(names)
        self.assertLessEqual(names, {row.name for row in ROWS.values() if row.control})

    def test_the_nemesis_is_shown_beside_the_search_and_never_counts_for_it(self) -> None:
        tag: Record = {"tags": [NEMESIS]}
        found, missed, control = searched(ETCD.subject, LOSS), searched(ETCD.subject), searched(CONTROL)
        self.assertEqual("0 of 1", self.score(missed, found | tag, control))
        self.assertEqual("0 of 1", self.score(found, control | tag))
        self.assertIn("passed in 600 s. Jepsen's nemesis: found after 40 s", table([ETCD], [missed, found | tag]))
        self.assertNotIn("nemesis", table([ETCD], [found, control]))

    def test_a_late_finding_does_not_count(self) -> None:
        late = searched(ETCD.subject, LOSS | {"seconds": 601})
        self.assertEqual("0 of 1", self.score(late, searched(CONTROL, seconds=900)))

    def test_the_recorded_results_need_no_kept_episode(self) -> None:
        runner = Path(__file__).with_name("run.py")
        with tempfile.TemporaryDirectory() as empty:
            printed = subprocess.check_output([runner, "--work", empty, "table"], text=True)
        self.assertIn("published bugs were found", printed)
