# SPDX-License-Identifier: GPL-3.0-or-later
"""The training of packaging/tune, on the plain node: CI has no time for the two compilations around it."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TRAIN = Path(__file__).resolve().parents[3] / "packaging/train.py"
PROGRAMS = Path(os.environ["RINGMASTER_BIN_DIR"])


class TrainTest(unittest.TestCase):
    def train(self, **environment):
        """Also checks that neither a node nor a file remains."""
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run([sys.executable, "-B", TRAIN, PROGRAMS / "ringctl", PROGRAMS / "ringnode", "--keys", "1000"],
                                  env={**os.environ, **environment, "TMPDIR": folder, "XDG_DATA_HOME": folder},
                                  capture_output=True, text=True)
            self.assertEqual(subprocess.run(["pgrep", "-af", folder], capture_output=True).stdout, b"")
            self.assertEqual(os.listdir(folder), [])
        return done

    def test_all_loads_succeed_whatever_the_user_has_set_for_other_clusters(self):
        done = self.train(RINGCTL_CA="missing.crt", http_proxy="unknown-scheme://")
        self.assertEqual((done.returncode, done.stderr), (0, ""))

    def train_with_curl(self, script):
        with tempfile.TemporaryDirectory() as programs:
            Path(programs, "curl").write_text(f"#!/bin/sh\n{script}\n")
            Path(programs, "curl").chmod(0o755)
            return self.train(PATH=f"{programs}:{os.environ['PATH']}")

    def test_repeated_signals_leave_no_node(self):
        done = self.train_with_curl("(while kill $PPID; do :; done) & wait")
        self.assertEqual(done.returncode, 143)

    def test_a_load_that_fails_ends_the_training(self):
        done = self.train_with_curl("exit 1")
        self.assertEqual(done.returncode, 1)
        self.assertIn("The training failed at: curl", done.stderr)


if __name__ == "__main__":
    unittest.main()
