# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual's example client, against a real cluster of three nodes."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
EXAMPLE = ROOT / "resources/examples/merge_cart.py"
RINGCTL = Path(os.environ["RINGMASTER_BIN_DIR"]) / "ringctl"
KEY = "cart/ann & bob?"


class ClusterTest(unittest.TestCase):
    def setUp(self):
        home = self.enterContext(tempfile.TemporaryDirectory())
        self.environment = {name: value for name, value in os.environ.items()
                            if not name.startswith(("RINGCTL_", "RINGNODE_", "XDG_"))} | {"HOME": home, "no_proxy": "*"}
        folder = f"{home}/cluster"
        self.addCleanup(self.execute, RINGCTL, "cluster", "stop", "--dir", folder)
        self.nodes = json.loads(self.output(RINGCTL, "cluster", "start", "--dir", folder, "--nodes", "3",
                                            "--base-port", "0", "--detach", "--json"))["nodes"]
        self.urls = [node["url"] for node in self.nodes]

    def execute(self, *words, **environment):
        return subprocess.run(words, env=self.environment | environment, text=True, capture_output=True, timeout=120)

    def output(self, *words, **environment):
        done = self.execute(*words, **environment)
        self.assertEqual(done.returncode, 0, f"{words}: {done.stderr}")
        return done.stdout.strip()

    def ringctl(self, *words, node=0):
        return self.output(RINGCTL, *words, "--url", self.urls[node])

    def cart(self, *words, node=0):
        """Runs the example, which tries `node` first and then the nodes after it."""
        return self.output(sys.executable, "-B", EXAMPLE, KEY, *words, RINGCTL_URL=",".join(self.urls[node:]))

    def siblings(self, node=0):
        return json.loads(self.ringctl("get", KEY, "--json", node=node))["siblings"]

    def wait_until(self, what, condition):
        deadline = time.monotonic() + 120
        while not condition():
            self.assertLess(time.monotonic(), deadline, f"waited in vain until {what}")
            time.sleep(0.05)

    def replicas_agree(self):
        replicas = json.loads(self.ringctl("placement", KEY, "--json"))["preference_list"]
        return all(replica.get("siblings") and replica["siblings"] == replicas[0].get("siblings") for replica in replicas)

    def test_an_absent_key_is_an_empty_cart(self):
        self.assertEqual(self.cart(), "")

    def test_changes_through_all_nodes_make_one_cart(self):
        self.cart("--add", "milk", "bread")
        self.assertEqual(self.cart("--remove", "milk", "--add", "eggs"), "bread, eggs")
        self.ringctl("set", "add", KEY, "tea", node=1)

        self.assertEqual(self.cart(node=2), "bread, eggs, tea")
        self.assertEqual(self.cart("--add", "jam", node=2), "bread, eggs, jam, tea")

        self.wait_until("the replicas agree", self.replicas_agree)
        self.assertEqual(len(self.siblings()), 1)
        self.assertEqual(self.cart(), "bread, eggs, jam, tea")

    def test_a_delete_that_has_seen_nothing_leaves_the_cart(self):
        self.cart("--add", "milk")
        self.assertIn("has not seen the set", self.execute(RINGCTL, "delete", KEY, "--context", "", "--url", self.urls[0]).stderr)
        self.assertEqual(self.cart("--add", "tea"), "milk, tea")

    def test_the_next_node_answers_when_the_first_is_dead(self):
        self.cart("--add", "milk")
        os.kill(self.nodes[0]["pid"], signal.SIGKILL)
        self.assertEqual(self.cart("--add", "tea"), "milk, tea")

    def test_a_refused_request_ends_with_the_nodes_error(self):
        done = self.execute(sys.executable, "-B", EXAMPLE, "k" * 5000, RINGCTL_URL=self.urls[0])
        self.assertEqual(done.returncode, 1)
        self.assertIn('"error":"too_large"', done.stderr)


if __name__ == "__main__":
    unittest.main()
