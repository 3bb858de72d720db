# SPDX-License-Identifier: GPL-3.0-or-later
"""The .ring scripts of each release still work, and so do the last release's example clients and programs that call them."""

import shutil
import sys
import unittest

from processes import WAIT_SECONDS, Node, found
from release_programs import ROOT
from stored_data_test import StoredTest
from stored_scripts import CLIENT_CHECKS, EXAMPLES

# idle_watch comes first, because it waits for all threads of its process.
CHECKS = "idle_watch own_merges merging_values lost_answers batches ranges write_filter".split()


class ScriptsTest(StoredTest):
    def test_each_script_passes(self):
        for archive in self.stored("scripts.tar.xz"):
            with self.unpacked(archive, {}) as sandbox:
                for script in sorted(sandbox.folder.glob("*.ring")):
                    # cluster_stories_test plays those that are still built in.
                    if script.read_text() != sandbox.run("ringctl", "scenario", "show", script.stem).stdout:
                        sandbox.ctl("scenario", "run", "--temporary", script)


class ClientsTest(StoredTest):
    def test_the_old_clients_work_with_this_node(self):
        for archive in self.stored("clients.tar.xz"):
            with self.unpacked(archive, {}) as sandbox:
                self.run_checks(sandbox)

    def test_the_old_calls_work_with_these_clients(self):
        for archive in self.stored("clients.tar.xz"):
            with self.unpacked(archive, {}) as sandbox:
                shutil.rmtree(sandbox.folder / EXAMPLES)
                shutil.copytree(ROOT / EXAMPLES, sandbox.folder / EXAMPLES)
                self.run_checks(sandbox)

    def run_checks(self, sandbox):
        node = Node(sandbox, "n1", "--replicas 1 --first-start --strict s/ --change-log 64M --durability relaxed".split())
        found([node])
        sandbox.environment |= {"RINGCTL_URL": node.url, "PYTHONPATH": str(sandbox.folder / EXAMPLES)}
        for language in "py", "mjs":
            sandbox.ctl("index", "add", f"{language}/")
        for number in range(11):
            node.write(b"large%d" % number, b"x" * 1_000_000)
        runs = [sandbox.spawn([program, f"{CLIENT_CHECKS}.{language}", *CHECKS], sandbox.folder / f"{language}.log")
                for program, language in ((sys.executable, "py"), ("node", "mjs"))]
        self.assertEqual([run.wait(3 * WAIT_SECONDS) for run in runs], [0, 0])


if __name__ == "__main__":
    unittest.main()
