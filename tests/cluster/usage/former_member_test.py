# SPDX-License-Identifier: GPL-3.0-or-later
"""A node that has left, and runs again from an old copy of its folder, delays no maintenance."""

import json
import shutil
import unittest

from usage import Usage, settle, wait_for


class FormerMember(Usage):
    def test_repair_and_scrub_end(self):
        nodes = one, _, former = self.cluster("--replicas", 2, "--reap-after", 1, "--reap-quiet", 1)
        contexts = {key: one.write(key, b"v")["context"] for key in (b"%d" % number for number in range(20))}
        former.stop()
        copy = shutil.copytree(former.data, self.box.folder / "copy")
        former.start(nodes)
        settle(nodes)
        self.said(0, "cluster", "leave", "n3", "--yes")
        former.stop()
        for key, context in contexts.items():
            one.write(key, None, context)
        wait_for("the deletes are reaped", lambda: not any(node.api("stats")["tombstones"] for node in nodes[:2]))
        former.data = copy
        former.start(nodes)
        wait_for("n3 is back", lambda: all(each["reachable"] for each in one.api("members")["members"]))
        report = json.loads(self.box.ctl("repair", "--timeout", 30, "--json"))
        self.assertEqual([each["node"] for each in report["nodes"]], ["n1", "n2"])
        self.said(0, "scrub", "--timeout", 30)


if __name__ == "__main__":
    unittest.main()
