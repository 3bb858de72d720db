# SPDX-License-Identifier: GPL-3.0-or-later
"""No command destroys a file of its user, and other accounts cannot read what it creates."""

import os
import stat
import unittest

from usage import Node, Usage, found

# Each command that writes the file "out", and whether --overwrite lets it replace one.
WRITERS = {"export out": True, "export out --format csv": True, "record out --seconds 1": True,
           "check --strict --seconds 1 --history out": True, "delete --prefix k --yes --receipt out": False}


def is_private(path):
    return stat.S_IMODE(path.stat().st_mode) & 0o077 == 0


class OwnFiles(Usage):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))

    def test_a_file_is_replaced_only_on_request_and_a_new_one_is_private(self):
        self.serve("--strict", "lock/", "--history", 1).write(b"k1", b"v")
        for command, may_overwrite in WRITERS.items():
            with self.subTest(command):
                out = self.save("out", "customers")
                self.assertNotEqual(self.box.run("ringctl", *command.split()).returncode, 0)
                self.assertEqual(out.read_text(), "customers")
                if may_overwrite:
                    self.box.run("ringctl", *command.split(), "--overwrite")
                    self.assertNotEqual(out.read_text(), "customers")
                out.unlink()
                self.box.run("ringctl", *command.split())
                self.assertTrue(is_private(out))

    def test_a_data_folder_becomes_private_unless_it_has_other_files(self):
        node = Node(self.box, "n1", ["--replicas", 1, "--first-start"])
        node.data.mkdir()
        found([node])
        node.stop()
        own = list(node.data.iterdir())
        self.assertEqual([path for path in [node.data, *own] if not is_private(path)], [])
        (node.data / "notes").touch()
        for path in node.data, *own:
            path.chmod(0o755)
        node.options.remove("--first-start")
        found([node])
        self.assertEqual([path.name for path in [node.data, *node.data.iterdir()] if not is_private(path)],
                         [node.data.name, "notes"])


if __name__ == "__main__":
    unittest.main()
