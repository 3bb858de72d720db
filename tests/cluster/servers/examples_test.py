# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the examples in the help of ringctl that need servers."""

import shlex
import shutil
import sys
import unittest

from on_servers import HERE, Host, OnServers

sys.path.append(str(HERE.parent / "usage"))
from help_examples import examples_by_command, help_text, needs_servers  # noqa: E402

# Each step runs the next example of a command, whose output must have the text.
STEPS = [
    ("cluster start", "n3: Start on db3"),
    ("cluster list", "on db1, db2, db3"),
    ("cluster join", "n4: Join the ring"),
    ("cluster upgrade", "All nodes have the build"),
    ("cluster mend", "n2: Check its files"),
    ("cluster maintain", "db2: Stop n2, run the command"),
    ("cluster renew", "n4: Load the new certificate"),
    ("cluster schedule", "03:00, and keep 14"),
    ("cluster schedule", "Back up the whole cluster"),
    ("cluster fetch-backups", "Fetched 1 backup"),
    ("cluster continue", "There is nothing to do"),
    ("cluster abandon", "There is nothing to do"),
    ("cluster save-authority", "Saved the authority"),
    ("cluster bundle", "to shop.tar.gz"),
    ("cluster adopt", "Keep the record"),
]


class ExamplesTest(OnServers):
    SERVERS = [Host("db1", init="systemd"), Host("db2"), Host("db3"), Host("db4")]

    def test_each_example_runs(self):
        waiting = {command: list(filter(needs_servers, examples)) for command, examples in examples_by_command().items()}
        for command, text in STEPS:
            words = shlex.split(waiting[command].pop(0))[1:]
            options = help_text(*command.split())
            if "--yes " in options:
                words.append("--yes")
            if "--ssh-config " in options:
                words += ["--ssh-config", self.hosts.ssh_config]
            if command == "cluster adopt":  # as on a machine that does not know the cluster
                shutil.rmtree(self.home / ".local/share/ringmaster")
            process = self.spawn_as_typed(*words)
            said = "".join(process.communicate(timeout=400))
            self.assertEqual(process.returncode, 0, (words, said))
            self.assertIn(text, said)
        self.assertEqual([example for examples in waiting.values() for example in examples], [])


if __name__ == "__main__":
    unittest.main()
