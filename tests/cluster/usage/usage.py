# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of tests that use the programs as people do, in a sandbox."""

import os
import sys
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "tests/compat"))
from processes import WAIT_SECONDS, Node, Refused, Sandbox, found, settle, test_seed, wait_for  # noqa: E402

__all__ = ["ROOT", "WAIT_SECONDS", "Node", "Usage", "found", "settle", "test_seed", "wait_for"]


class Usage(unittest.TestCase):
    def setUp(self):
        self.box = self.enterContext(Sandbox(Path(os.environ["RINGMASTER_BIN_DIR"])))
        self.box.environment["PATH"] += ":/usr/sbin"

    def save(self, name, content):
        path = self.box.folder / name
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return path

    def serve(self, *options, name="n1"):
        node = Node(self.box, name, ["--replicas", 1, "--first-start", *options])
        found([node])
        self.box.environment["RINGCTL_URL"] = node.url
        return node

    def node_with_redis(self, name, *options):
        port = self.box.free_port()
        node = Node(self.box, name, ["--enable-fault-injection", "--redis", f"{self.box.host}:{port}", *options])
        node.redis = (self.box.host, port)
        return node

    def cluster(self, *options, size=3, letter="n"):
        nodes = [self.node_with_redis(f"{letter}{number + 1}", *options) for number in range(size)]
        nodes[0].options.append("--first-start")
        found(nodes)
        nodes[0].options.remove("--first-start")
        self.box.environment["RINGCTL_URL"] = ",".join(node.url for node in nodes)
        return nodes

    def cut(self, node, others):
        node.cut(others)

    def said(self, code, *arguments, program="ringctl", **environment):
        done = self.box.run(program, *arguments, environment=environment)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def await_findings(self, node, *wanted):
        """wanted: (code, severity, subjects) for each finding."""
        def finds_them():
            findings = node.api("findings")["findings"]
            if [(each["code"], each["severity"], each["subjects"]) for each in findings] != list(wanted):
                raise Refused(f"it finds {findings}")
            return True
        wait_for(f"{node.name} finds {wanted}", finds_them)

    def await_text(self, path, text):
        wait_for(f"{path.name} says {text}", lambda: text in path.read_text(errors="replace"))
