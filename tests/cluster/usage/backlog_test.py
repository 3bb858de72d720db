# SPDX-License-Identifier: GPL-3.0-or-later
"""Deleted and expired keys of every kind go away, and ringctl says so when they cannot."""

import json
import signal
import unittest

from indexed import add_index
from usage import Usage, wait_for


class Backlog(Usage):
    def test_the_status_names_a_backlog_until_every_kind_of_key_is_gone(self):
        nodes = self.cluster("--reap-after", 1, "--reap-quiet", 1, "--strict", "strict/")
        add_index(nodes, "indexed/")
        wait_for("strict keys are served", lambda: nodes[0].call("GET", "/api/v1/kv/strict/a").status == 404)
        nodes[2].stop(signal.SIGKILL)
        for prefix in "plain", "strict", "indexed":
            for number, kind in enumerate(["text/plain", "application/vnd.ringmaster.set+json"] * 3):
                path = f"kv/{prefix}/{number}"
                nodes[0].api(f"{path}-expires?ttl_s=1", "PUT", b'["a"]', {"Content-Type": kind})
                nodes[0].api(path, "PUT", b'["a"]', {"Content-Type": kind})
                nodes[0].api(f"{path}?overwrite=true", "DELETE")

        def status(*options):
            return self.box.run("ringctl", "status", *options).stdout

        wait_for("both backlogs are named", lambda: status().count("s behind on n1, n2: ") == 2)
        self.assertRegex(status(), r"Reaping is \d+ tombstones .*n3.*\nExpiry is \d+ expired keys .*n3")
        self.assertGreater(json.loads(status("--json"))["members"][0]["reaper"]["backlog"], 0)
        self.assertRegex(nodes[0].call("GET", "/metrics").body, rb"\nringmaster_expiry_backlog [1-9]")

        nodes[2].start(nodes)
        wait_for("all keys are gone", lambda: all(node.api("stats")["objects"] == 0 for node in nodes))
        self.assertNotIn("behind", status())


if __name__ == "__main__":
    unittest.main()
