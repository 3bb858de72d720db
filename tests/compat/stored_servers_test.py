# SPDX-License-Identifier: GPL-3.0-or-later
"""The units of each release start this build, and this build manages the cluster that the release has created."""

import json
import re
import unittest

from processes import Sandbox
from stored_data_test import PROGRAMS, StoredTest
from stored_servers import FOLDER, UNITS, Laptop
from host_set import obstacle  # stored_servers has put its folder on the path


def units_of(laptop):
    """The units of the schedule have a part that names their server, which older releases lack."""
    return set(re.sub(rb"\.\w+\.backup\.", b".backup.", laptop.on_server(f"ls {UNITS}")).split())


@unittest.skipIf(obstacle(), obstacle())
class ServersTest(StoredTest):
    def test_the_cluster_is_managed_upgraded_and_destroyed(self):
        for archive in self.stored("servers.tar.xz"):
            with self.subTest(archive.parent.name), Sandbox(PROGRAMS) as sandbox:
                sandbox.environment["XDG_CACHE_HOME"] = str(sandbox.programs.parent / "tests/cache")  # has the bundle
                laptop = Laptop(sandbox)
                laptop.revive(archive)
                self.check_cluster(laptop)
                # Only the last release has a recorded interface.
                for facts in archive.parent.glob("interface/servers.txt"):
                    self.assertEqual(set(facts.read_text().splitlines()) - laptop.facts, set())

    def check_cluster(self, laptop):
        file = laptop.sandbox.folder / "record/cluster.json"
        before, units = json.loads(file.read_text()), units_of(laptop)
        laptop.run_jobs()
        laptop.ctl("cluster upgrade --yes")
        after = json.loads(file.read_text())
        for field in "id", "cluster", "authority", "server_folder":
            self.assertEqual(after[field], before[field])
        for field in "settings", "backup":
            self.assertLessEqual(before[field].items(), after[field].items())
        self.assertEqual([node["previous_build"] for node in after["nodes"]], [node["build"] for node in before["nodes"]])
        self.assertLessEqual(units, units_of(laptop))
        self.assertEqual(laptop.ctl("get greeting")[0]["siblings"][0]["value"], "hello")
        laptop.ctl("cluster destroy shop --yes")
        self.assertEqual(laptop.on_server(f"find . -name '*.service' -o -name '*.timer'; ls {FOLDER}"), b"backups\n")


if __name__ == "__main__":
    unittest.main()
