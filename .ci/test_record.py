"""Run with: python3 -m unittest discover .ci"""

import csv
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

# Each attempt runs the next of the given commands. No step starts a node, so the search for processes is replaced.
NIGHT = """
source "$0/common.sh"; source "$0/record.sh"
left() { [[ -e node ]]; }
nothing_left() { [[ ! -e node ]]; }
commit=$1 kind=$2 part=long attempts=("${@:3}") tried=0
next() { (eval "${attempts[tried]}"); local code=$?; tried=$((tried + 1)); return $code; }
open_record kept
[[ -n $(seed_of_part) && ! -e anew ]] || start_part
seed=$(seed_of_part)
check "$kind" "a step" next --seed "$seed"
[[ ! -e whole ]] || end_part
finish
"""
PORT = "java.net.BindException: Address already in use"


def maven(*failures: str) -> str:
    tests = "".join(f"[ERROR] FooIT.bar -- Time elapsed: 1 s <<< ERROR!\n{failure}\n" for failure in failures)
    return f"echo '{tests}[ERROR] Tests run: 9, Failures: 0, Errors: {len(failures)}, Skipped: 0'; false"


class RecordTest(unittest.TestCase):
    def setUp(self) -> None:
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def night(self, kind: str, *attempts: str, commit: str = "a1", seed: str = "7") -> int:
        done = subprocess.run(["bash", "-uo", "pipefail", "-c", NIGHT, Path(__file__).resolve().parent, commit, kind,
                               *attempts], env=os.environ | {"TMPDIR": str(self.home), "MINOS_SEED": seed},
                              cwd=self.home, capture_output=True, text=True, timeout=120)
        self.assertEqual("", done.stderr)
        self.said = done.stdout
        return done.returncode

    def rows(self) -> list[str]:
        rows = csv.DictReader((self.home / "kept/record.tsv").read_text().splitlines(), delimiter="\t")
        return ["{commit} {result} {seed}".format_map(row) for row in rows if row["step"] == "a step"]

    def test_a_pass_after_a_disturbance_is_listed_as_flaky(self) -> None:
        (self.home / "anew").touch()
        for kind, first in (("minos", "exit 2"), ("setup", "false"), ("tests", maven(PORT, PORT)),
                            ("stores", "echo 'store: a b FAILED: exit code 2, expected 0'; false")):
            self.assertEqual(0, self.night(kind, first, "true"), kind)
            self.assertIn("flaky: a step", self.said)
        self.assertEqual(["a1 disturbed 7", "a1 flaky 7"] * 4, self.rows())

    def test_no_pass_makes_up_for_what_may_be_lost_data_or_a_wrong_verdict(self) -> None:
        (self.home / "anew").touch()
        for kind, first in (("minos", "exit 1"), ("minos", "echo 3 acknowledged writes lost; exit 3"),
                            ("strict", "exit 2"), ("tests", maven()), ("stores", "false"),
                            ("tests", maven(PORT, "java.lang.AssertionError: timed out after 60 s waiting for a key")),
                            ("tests", "echo Crashed tests; " + maven(PORT)),
                            ("stores", "printf 'store: a b FAILED: exit code %s, expected 0\n' 2 1; false")):
            self.assertEqual(1, self.night(kind, first, "true"), first)
            self.assertIn("failed: a step", self.said)

    def test_a_step_is_repeated_once_and_must_then_pass(self) -> None:
        for commit, second in ("a1", "exit 2"), ("b2", "echo skipped: no etcd"):
            self.assertEqual(1, self.night("minos", "exit 2", second, "true", commit=commit))
        self.assertEqual(["a1 disturbed 7", "a1 failed 7", "b2 disturbed 7", "b2 failed 7"], self.rows())

    def test_a_step_is_not_repeated_beside_a_node_that_it_left(self) -> None:
        self.assertEqual(1, self.night("minos", "touch node; exit 2", "rm node"))

    def test_resuming_keeps_passes_and_the_seed_and_clears_a_failure_only_on_a_new_commit(self) -> None:
        self.assertEqual(1, self.night("minos", "exit 1", "true"))
        self.assertEqual(1, self.night("minos", "true"))
        self.assertEqual(0, self.night("minos", "true", commit="b2", seed="8"))
        self.assertEqual(0, self.night("minos", "false", commit="c3"))
        self.assertIn("ok, as recorded on b2", self.said)
        self.assertEqual(["a1 failed 7", "a1 ok 7", "b2 ok 7"], self.rows())

    def test_resuming_clears_no_failure_without_a_whole_pass(self) -> None:
        skipped, partly = "echo skipped: no etcd", "echo skipped: no etcd; echo done"
        for first, later, commit in ((("false", "false"), skipped, "b2"), (("false", "false"), partly, "b2"),
                                     (("exit 2", partly), "true", "a1"), (("exit 2", "exit 2"), "true", "a1"),
                                     (("echo NullPointerException; exit 3", "true"), "true", "a1"),
                                     (("touch node",), "true", "a1")):
            with self.subTest(first=first, later=later):
                (self.home / "kept/record.tsv").unlink(missing_ok=True)
                self.assertEqual(1, self.night("minos", *first))
                (self.home / "node").unlink(missing_ok=True)
                self.assertEqual(1, self.night("minos", later, later, commit=commit))

    def test_resuming_runs_setup_and_skipped_steps_again(self) -> None:
        for kind, command in ("strict", "echo skipped: no etcd"), ("strict", "true"), ("setup", "true"):
            self.assertEqual(0, self.night(kind, command))
        self.assertEqual(["a1 skipped 7", "a1 ok 7", "a1 ok 7"], self.rows())

    def test_a_part_in_which_nothing_ran_fails(self) -> None:
        (self.home / "anew").touch()
        (self.home / "whole").touch()
        for kind, command, code in (("strict", "echo skipped: no etcd", 1), ("setup", "true", 1), ("strict", "true", 0),
                                    ("strict", "echo skipped: no etcd; echo done", 0)):
            self.assertEqual(code, self.night(kind, command), (kind, command))

    def test_the_last_lines_repeat_what_was_skipped(self) -> None:
        self.night("strict", "echo skipped: no etcd; echo done")
        self.assertEqual("skipped: no etcd", self.said.splitlines()[-2])
