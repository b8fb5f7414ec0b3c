"""Run with: python3 -m unittest discover evidence"""

import tempfile
import unittest
from pathlib import Path

import pages

HERE = Path(__file__).resolve().parent


def trial(subject: str, found: list[float], *tags: str) -> pages.Trial:
    findings = [{"description": "lost writes", "seconds": seconds} for seconds in found]
    return {"part": "BENCHMARK", "subject": subject, "tags": tags, "limit": 180, "seconds": 60, "found": findings}


class PagesTest(unittest.TestCase):
    def test_a_late_finding_is_a_miss(self) -> None:
        page = pages.search([
            trial("a", [30], "set-aside", "disk"),
            trial("a", [181], "set-aside", "disk"),
            trial("b", [], "set-aside"),
            trial("b", [], "set-aside"),
        ])
        self.assertIn("| set aside, of all three stores | 1 of 4 (25 %) | 30 s | `a`, `b` (2) |", page)
        self.assertIn("| of these, in the handling of the disk | 1 of 2 (50 %) | 30 s | `a` |", page)
        self.assertNotIn("in Minos' nodes", page)
        self.assertNotIn("without a planted bug", page)

    def test_the_transaction_store_has_rows_of_its_own(self) -> None:
        raft = trial("a", [30], "raft", "set-aside")
        self.assertNotIn("of the transaction store", pages.search([raft]))
        page = pages.search([raft, trial("b", [], "txn", "set-aside"), trial("c", [9], "txn", "tuned")])
        self.assertIn("| set aside, of all three stores | 1 of 2 (50 %) | 30 s | `b` |", page)
        self.assertIn("| set aside, of the transaction store | 0 of 1 (0 %) |", page)
        self.assertIn("| the others of the transaction store | 1 of 1 (100 %) | 9 s |", page)

    def test_a_bug_that_was_tuned_on_does_not_count_as_set_aside(self) -> None:
        page = pages.search([trial("a", [], "set-aside"), trial("vote-not-persisted", [9], "set-aside")])
        self.assertIn("| set aside, of all three stores | 0 of 1 (0 %) |", page)
        self.assertIn("| `vote-not-persisted` (tuned) | 1 of 1 (100 %) | 9 s |", page)

    def test_a_search_without_a_verdict_is_not_shown_as_clean(self) -> None:
        clean = trial("a", []) | {"unrelated": [], "episodes": {"undecided": 0, "all": 1}, "struck": 0, "steps": 0}
        self.assertEqual("none", pages.correct(clean | {"exit": 0})[-1])
        self.assertEqual("**no verdict**", pages.correct(clean | {"exit": 3})[-1])

    def test_a_finding_in_a_correct_store_is_named_without_its_stack_trace(self) -> None:
        crash = {"description": "a node logs a crash: panic | at #"}
        known = crash | {"published": True}
        searched = trial("a", []) | {"found": [known, known], "unrelated": [crash], "struck": 0, "steps": 0,
                                     "episodes": {"undecided": 0, "all": 1}}
        self.assertEqual("[a published bug](../findings/README.md#reproductions); **a node logs a crash**",
                         pages.correct(searched)[-1])

    def test_a_measurement_that_was_stopped_says_so(self) -> None:
        with tempfile.TemporaryDirectory() as data:
            Path(data, "build.json").write_text('{"commit": "abc", "machine": "2 cores"}')
            self.assertEqual(2, str(pages.texts(Path(data))).count("The measurement is incomplete"))

    def test_throughput_is_the_ratio_of_the_medians_to_the_faster_interface_of_etcd(self) -> None:
        rates = {"./minos, /key/": (100, 300, 900), "etcd 3.4, gRPC": (150,), "etcd 3.4, HTTP": (200, 200, 1000)}
        rows = [{"store": key, "clients": "1", "writes-per-second": str(rate)} for key in rates for rate in rates[key]]
        self.assertIn("| Minos, /key/ | 300 (100 to 900), **1.50** |", pages.writes(rows))
        self.assertIn("| etcd 3.4, HTTP | 200 (200 to 1,000) |", pages.writes(rows))

    def test_only_a_run_with_the_symptom_reproduces_a_finding(self) -> None:
        def steps(subject: str, key: str, shown: list[list[str]], code: int) -> list[pages.Trial]:
            known = {"subject": subject, "tuned": subject == "a", "minos": "abc"}
            runs = [{"seconds": 10 * number, "symptoms": keys, "outcome": "violated" if keys else "expected"}
                    for number, keys in enumerate(shown, start=1)]
            return [known | {"key": key, "made": 90, "runs": runs}, known | {"fixed": [{"exit": code}]}]

        page = pages.reproductions(
            steps("a", "lost-writes", [["diverged", "lost-writes"], ["diverged"], []], 0)
            + steps("b", "get/order/other", [["get/order/stale"], ["stale/order/other"]], 2))
        self.assertIn("| `a` (tuned) | `lost-writes` | 90 s | 1 of 3 | 1 | 20 s | passed |", page)
        self.assertIn("| `b` | `get/order/other` | 90 s | 1 of 2 | 1 | 15 s | **no verdict** |", page)
        self.assertIn("| all |  | 90 s | 2 of 5 (40 %) | 2 | 20 s | 1 of 2 passed |", page)

    def test_an_anomaly_that_is_allowed_is_no_other_failure(self) -> None:
        run = {"seconds": 9, "symptoms": ["stale/order/stale-read"], "outcome": "expected"}
        self.assertEqual(["0 of 1", "0"], pages.reproduced([{"key": "lost-writes", "made": 9, "runs": [run]}])[1:3])

    def test_a_loss_contradicts_a_stale_read(self) -> None:
        stale = "get/order/stale-read"
        self.assertTrue(pages.recurs(stale, {"symptoms": ["get/order/other"]}))
        self.assertTrue(pages.recurs(stale, {"symptoms": ["lost-writes", stale]}))
        self.assertFalse(pages.recurs(stale, {"symptoms": ["lost-writes", "get/order/other"]}))

    def test_the_pages_show_the_data(self) -> None:
        for name, text in pages.texts(HERE / "data").items():
            self.assertIn(pages.BEGIN + text + pages.END, (HERE.parent / "docs" / "evidence" / name).read_text())
