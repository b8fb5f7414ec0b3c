"""Run with: python3 -m unittest discover evidence"""

import unittest

import replication
from trials import Record


def episode(**changes: object) -> Record:
    return {"conclusion": "expected", "reason": "", "nodes": 3, "plan": ["0s +1s isolate it"], "measuring": False,
            "leaderChanges": 1, "events": [], "millis": 10_000, "time": {"faults": 2, "afterMillis": 60_000}} | changes


class ReplicationTest(unittest.TestCase):
    def test_only_drawn_faults_to_which_a_cluster_reacted_count_as_replication(self) -> None:
        self.assertTrue(replication.breaks_replication(episode()))
        self.assertTrue(replication.breaks_replication(episode(leaderChanges=0, events=["catch-up"])))
        others: list[Record] = [
            {"leaderChanges": 0}, {"nodes": 1}, {"measuring": True}, {"conclusion": "unknown"}, {"plan": []},
            {"plan": ["0s +1s isolate it", "then 0s +1ms kill all"]}, {"plan": ["0s +1ms on file fsync: kill it"]}]
        for other in others:
            self.assertFalse(replication.breaks_replication(episode(**other)), other)

    def test_episodes_without_a_verdict_take_time_and_add_nothing(self) -> None:
        episodes = [episode(), episode(nodes=5, conclusion="violated"), episode(conclusion="failed", time=None),
                    episode(conclusion="unknown", reason="inconclusive, because this machine was overloaded")]
        self.assertEqual(["a", "50 %", "50 %", "2.0", "4.0", "2 of 4 (50 %)", "1"], replication.row("a", episodes))

    def test_an_episode_counts_only_for_the_part_of_its_plan_that_ran(self) -> None:
        self.assertEqual("20 %", replication.row("a", [episode(plan=["0s +1s isolate it"] * 10)])[1])
