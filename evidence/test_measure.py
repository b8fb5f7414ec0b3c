"""Run with: python3 -m unittest discover evidence"""

import tempfile
import unittest
from pathlib import Path
from unittest import mock

import measure


class MeasureTest(unittest.TestCase):
    def test_a_new_commit_keeps_the_track_record_and_remembers_its_seeds(self) -> None:
        data = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(mock.patch.multiple(measure, DATA=data, RECORD=data / "build.json", output=lambda *_: "abc"))
        (data / "search.jsonl").touch()
        (data / "track-record.jsonl").touch()
        for seeds, further in (None, "102 103"), (1, ""), (None, ""), (2, "102"):
            measure.choose(None, seeds, data)
            with mock.patch("subprocess.run", return_value=mock.Mock(returncode=0)) as run:
                measure.measure(data, data, 0)
            searches = [" ".join(call.args[0][2:-4]) for call in run.call_args_list[1:]]
            added = [f"--parts benchmark --set-aside --seed {seed}" for seed in further.split()]
            self.assertEqual([*measure.SEARCHES, *added], searches)
        self.assertEqual(["track-record.jsonl"], [file.name for file in data.glob("*.jsonl")])
