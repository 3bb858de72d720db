# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual's reference says what the programs' --help says."""

import os
import shlex
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PAGES = ROOT / "resources/manual/reference"


def run(*words, **environment):
    return subprocess.run(words, cwd=ROOT, env=os.environ | environment, text=True, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, timeout=300)


def check(*options, **environment):
    return run("packaging/make-reference", "--check", *options, **environment)


class PagesTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_the_pages_are_up_to_date(self):
        done = check()
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_the_pages_do_not_depend_on_the_users_settings(self):
        done = check(HOME="/", XDG_DATA_HOME=str(self.folder), COLUMNS="50", LC_ALL="C", RINGNODE_REPLICAS="x")
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_a_stale_page_fails_with_the_difference_and_a_command_that_repairs_it(self):
        shutil.copy(PAGES / "options.md", self.folder)
        commands = (PAGES / "commands.md").read_text()
        stale = commands.replace("`--if-absent`", "`--if-missing`")
        (self.folder / "commands.md").write_text(stale)

        done = check("--pages", self.folder)

        self.assertEqual(done.returncode, 1, done.stdout)
        self.assertIn("\n-| `--if-missing`", done.stdout)
        self.assertIn("\n+| `--if-absent`", done.stdout)
        self.assertEqual((self.folder / "commands.md").read_text(), stale)
        run(*shlex.split(done.stdout.rpartition("Run: ")[2]))
        self.assertEqual((self.folder / "commands.md").read_text(), commands)

    def test_a_missing_program_is_named(self):
        done = check("--programs", self.folder)
        self.assertEqual(done.returncode, 2, done.stdout)
        self.assertRegex(done.stdout, "cannot run .*ringnode --help")


if __name__ == "__main__":
    unittest.main()
