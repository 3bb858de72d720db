# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tools say of a node that answers, but takes no writes."""

import unittest

from usage import Usage, wait_for


class FullNode(Usage):
    def test_it_is_named_as_the_reason(self):
        nodes = self.cluster(size=4)
        keys = [f"k{number}" for number in range(20)]
        for key in keys:
            self.box.ctl("put", key, "old", "--quorum", 3)
        self.box.ctl("fault", "disk", "n3", "full")
        wait_for("all know of the full disk", lambda: all(
            "takes no writes" in self.box.run("ringctl", "status", "--url", node.url).stdout for node in nodes))
        for key in keys:
            self.box.ctl("put", key, "new", "--replace")

        def only_it_is_behind():
            placements = [nodes[0].api(f"placement/{key}?preview=9") for key in keys]
            return all(each["summary"]["behind"] == [one["node"] for one in each["preference_list"] if one["node"] == "n3"]
                       for each in placements)

        wait_for("only n3 is behind", only_it_is_behind)
        self.assertIn("n3 takes no writes", self.box.ctl("hints"))
        self.assertIn("AT RISK: data must go to n3", self.box.run("ringctl", "cluster", "plan", "--leave", "n4").stdout)
        self.box.ctl("cluster", "leave", "n4", "--yes", "--no-wait")
        wait_for("the progress names n3", lambda: "No writes are taken on n3" in self.said(0, "cluster", "progress"))

    def test_the_advice_for_an_injected_fault_works(self):
        self.cluster()
        self.box.ctl("fault", "disk", "n3", "full")

        def health():
            return self.box.run("ringctl", "health").stdout

        wait_for("the fault is found", lambda: "ringctl fault clear" in health())
        self.assertNotIn("Free some space", health())
        self.box.ctl("fault", "clear")
        wait_for("the finding has gone", lambda: "takes no writes" not in health())


if __name__ == "__main__":
    unittest.main()
