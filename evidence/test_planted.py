"""Run with: python3 -m unittest discover evidence"""

import tempfile
import unittest
from contextlib import redirect_stderr
from io import StringIO
from pathlib import Path

import trials
from planted import exit_code, figures, is_written_up, measure, parse
from subjects import Subject

MISTAKE = Subject("snapshot-merged", store="raft")


def record(part: str, passed: int, *found: str, seconds: int = 60) -> trials.Record:
    findings = [{"description": each, "seconds": seconds} for each in found]
    return {"part": part, "limit": 60, "episodes": {"passed": passed}, "found": findings}


class PlantedTest(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_a_finding_counts_only_if_its_own_cluster_made_the_mistake(self) -> None:
        run = self.home / "episode-3"
        (run / "nodes/n1").mkdir(parents=True)
        (run / "nodes/n1/cluster.log").write_text("INFO starting n1, boot 123\n")
        self.assertFalse(MISTAKE.explains(run, self.home, list))
        (self.home / "decisions.txt").write_text("12\n")
        self.assertFalse(MISTAKE.explains(run, self.home, list))
        self.assertTrue(MISTAKE.control().explains(run, self.home, list))
        (self.home / "decisions.txt").write_text("12\n123\n")
        self.assertTrue(MISTAKE.explains(run, self.home, list))

    def test_a_failed_search_is_recorded_as_a_miss_and_not_run_again(self) -> None:
        options = parse([f"--out={self.home}", f"--results={self.home}/results.jsonl"])
        first = measure("BENCHMARK", MISTAKE, 101, options, lambda _: ["false"])
        self.assertEqual(1, exit_code([first]))
        self.assertEqual(first, measure("BENCHMARK", MISTAKE, 101, options, self.fail))
        self.assertEqual([first], trials.read(options.results))

    def test_false_alarms_untested_stores_and_many_misses_fail(self) -> None:
        hit, miss = record("PLANTED", 0, "loss"), record("PLANTED", 5)
        known = record("ALARMS", 5, "panic: failed to find local ID")
        known["found"][0]["published"] = True
        self.assertEqual(0, exit_code([*[hit] * 9, miss, known, record("BENCHMARK", 5)]))
        self.assertEqual([0, 1], [exit_code([hit] * found + [miss] * (24 - found)) for found in (18, 17)])
        for bad in record("ALARMS", 5, "loss"), record("CONTROLS", 0), record("SCENARIOS", 5), record("REAL", 0):
            self.assertEqual(1, exit_code([bad]), bad)

    def test_a_published_crash_is_no_false_alarm_only_in_its_own_store_and_after_its_cause(self) -> None:
        for node, text in ("n1", "failed to defragment the storage backend"), ("n2", "finished defragmenting"):
            (self.home / "nodes" / node).mkdir(parents=True)
            (self.home / "nodes" / node / "node.log").write_text(text)
        crash = {"description": "a node logs a crash: [signal SIGSEGV: segmentation violation code=# addr=# pc=#]",
                 "sentence": "The log of n1 reports a crash, line 192: [signal SIGSEGV]"}
        self.assertTrue(is_written_up("etcd", crash, self.home))
        self.assertFalse(is_written_up("etcd", crash | {"description": "writes are lost"}, self.home))
        self.assertFalse(is_written_up("minos", crash, self.home))
        for other in "The log of n2 reports a crash", crash["sentence"] + "; node n2 crashed with exit code 2", "":
            self.assertFalse(is_written_up("etcd", crash | {"sentence": other}, self.home), other)

    def test_the_stored_trials_pass(self) -> None:
        stored = trials.read(trials.DATA / "search.jsonl")
        self.assertEqual(16, sum("set-aside" in each["tags"] for each in stored))
        self.assertEqual(0, exit_code(stored))

    def test_the_figure_counts_the_bugs_that_were_found_in_time(self) -> None:
        records = [record("PLANTED", 1, "loss"), record("PLANTED", 1, "loss", seconds=61), record("ALARMS", 1)]
        self.assertEqual(["PLANTED: found 1 of 2 in time; mean time to a finding 120 s"], figures(records))

    def test_the_mean_time_includes_the_misses_and_needs_a_finding(self) -> None:
        quick = [record("BENCHMARK", 1, "loss", seconds=10), record("BENCHMARK", 1, "loss", seconds=20)]
        self.assertEqual(["BENCHMARK: found 2 of 3 in time; mean time to a finding 45 s",
                          "NEMESIS: found 0 of 1 in time"],
                         figures([*quick, record("BENCHMARK", 1), record("NEMESIS", 1)]))

    def test_a_finding_after_the_limit_is_a_miss_but_still_a_false_alarm(self) -> None:
        for part in "PLANTED", "ALARMS":
            self.assertEqual(1, exit_code([record(part, 5, "loss", seconds=61)]), part)

    def test_a_search_without_a_verdict_does_not_clear_a_store(self) -> None:
        codes = [exit_code([record("ALARMS", 1) | {"exit": code}]) for code in (0, 2, 3, 143)]
        self.assertEqual([0, 1, 1, 1], codes)

    def test_the_installed_etcd_does_not_stand_in_for_a_missing_old_one(self) -> None:
        with self.assertRaisesRegex(SystemExit, "64"), redirect_stderr(StringIO()):
            parse([f"--old-etcd={self.home}"])
        (self.home / "etcd").touch(0o755)
        self.assertEqual(self.home, parse([f"--old-etcd={self.home}"]).old_etcd)
