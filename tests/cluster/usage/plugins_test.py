# SPDX-License-Identifier: GPL-3.0-or-later
"""A ringnode that was copied to a server with Qt's libraries, but without Qt's plugins."""

import re
import shutil
import unittest
from pathlib import Path

from usage import Node, Usage, found


class Plugins(Usage):
    def setUp(self):
        super().setUp()
        self.program = self.box.folder / "bare/ringnode"
        self.program.parent.mkdir()
        shutil.copy(self.box.programs / "ringnode", self.program)
        self.save("bare/qt.conf", "[Paths]\nPlugins=plugins\n")
        self.box.environment.pop("QT_PLUGIN_PATH", None)

    def add_sqlite_driver(self):
        """Copies the driver that a working node has loaded."""
        maps = Path(f"/proc/{self.serve(name='whole').process.pid}/maps").read_text()
        folder = self.program.parent / "plugins/sqldrivers"
        folder.mkdir(parents=True)
        shutil.copy(re.search(r"/\S+/libqsqlite\.so", maps)[0], folder)

    def test_the_check_and_the_start_name_the_missing_sqlite_driver(self):
        node = Node(self.box, "n1")
        self.assertIn("SQLite driver", self.said(2, *node.arguments(), "--check", program=self.program))
        self.assertIn("SQLite driver", self.said(3, *node.arguments(), program=self.program))
        self.assertFalse(node.data.exists())

    def test_options_that_need_the_tls_plugin_name_it(self):
        self.add_sqlite_driver()
        arguments = Node(self.box, "n1").arguments()
        for option in (f"--syslog=tls://{self.box.free_address()}", f"--discover=consul:https://{self.box.free_address()}"):
            self.said(0, *arguments, option, "--check", program="ringnode")
            for check in (["--check"], []):
                self.assertIn("TLS plugin", self.said(2, *arguments, option, *check, program=self.program))

    def test_a_closed_node_needs_only_the_sqlite_driver(self):
        self.add_sqlite_driver()
        self.box.use_tls()
        node = Node(self.box, "n1", ["--replicas", 1, "--first-start"])
        node.program = self.program
        self.said(0, *node.arguments(), "--check", program=self.program)
        found([node])
        node.write(b"k", b"tea")
        self.assertEqual(len(node.read(b"k")["siblings"]), 1)


if __name__ == "__main__":
    unittest.main()
