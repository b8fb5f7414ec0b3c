"""Run with: python3 -m unittest discover evidence"""

import unittest

import trials


class TrialsTest(unittest.TestCase):
    def test_a_finding_belongs_to_the_strategy_of_its_first_episode(self) -> None:
        finding = {"key": "lost-writes", "run": "findings/1"}
        shown = {"findings": ["lost-writesfindings/1"]}
        episodes: list[trials.Record] = [
            {"strategy": "lag"}, {"strategy": "outages", "results": {"findings": ["stallfindings/2"]}},
            {"strategy": "chains", "results": shown}, {"strategy": "sweep", "results": shown}]
        self.assertEqual("chains", trials.first_strategy(episodes, finding))
        self.assertEqual("", trials.first_strategy([{"results": shown}], finding))
