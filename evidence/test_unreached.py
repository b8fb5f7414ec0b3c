"""Run with: python3 -m unittest discover evidence"""

import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import unreached

NODE = '''import os, sys
def serve(word):
    """No statement."""
    try:
        int(word)
    except ValueError:
        word = "text"
    if word == "2" and mistake.made("hidden"):
        word = "planted"
    elif word == "1":
        word = "one"
    os.kill(os.getpid(), 9)
    return mistake.choose("hidden", 1, 2)
serve(sys.argv[1])
'''


class UnreachedTest(unittest.TestCase):
    def test_the_lines_of_killed_processes_add_up(self) -> None:
        last = "__main__.py:13: serve: ..."
        with tempfile.TemporaryDirectory() as store:
            Path(store, "__main__.py").write_text(NODE)
            statements = unreached.instrument(Path(store))
            for word, left in (("1", ['__main__.py:7: serve: word = "text"', last]), ("x", [last])):
                self.assertEqual(-signal.SIGKILL, subprocess.run([sys.executable, "-S", store, word]).returncode)
                self.assertEqual(left, unreached.unreached(Path(store), statements))
