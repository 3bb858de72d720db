# SPDX-License-Identifier: GPL-3.0-or-later
"""ringctl repair waits for no former member, and reports no success for replicas that it has not compared."""

import json
import shutil
import unittest

from usage import Usage, settle, wait_for


class RepairCommand(Usage):
    def test_a_former_member_with_an_old_folder_delays_no_repair_or_scrub(self):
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

    def test_a_split_is_a_failure(self):
        nodes = one, other = self.cluster(size=2)
        self.cut(one, [other])
        wait_for("n1 is alone", lambda: one.reaches() == {"n1"})
        self.assertRegex(self.said(1, "repair"), r"n1 .*cannot reach n2")
        self.cut(one, [])
        settle(nodes)
        self.said(0, "repair")


if __name__ == "__main__":
    unittest.main()
