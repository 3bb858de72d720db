# SPDX-License-Identifier: GPL-3.0-or-later
"""What ringctl does and says while nodes are down or their disks are full."""

import json
import signal
import unittest

from indexed import add_index
from usage import Usage, wait_for

KEYS = {f"k/{number}" for number in range(200)}
BRIEFLY = "--retry-seconds", 1


class Outage(Usage):
    def ringctl(self, *arguments):
        return self.box.run("ringctl", *arguments)

    def test_listings_go_on_past_ranges_without_a_quorum(self):
        nodes = self.cluster(size=5)
        add_index(nodes, "k/")
        for key in KEYS:
            nodes[0].write(key.encode(), b"v", query="?w=3")
        self.assertEqual(set(self.box.ctl("keys").split()), KEYS)
        for node in nodes[3:]:
            node.stop(signal.SIGKILL)

        for options in [], ["--sort"], ["--prefix", "k/"], ["--match", "k/*"], ["--contains", "v"]:
            listed = self.ringctl("keys", *options)
            self.assertEqual((listed.returncode, sorted(listed.stdout.split())), (4, sorted(KEYS)), listed.stderr)
            self.assertRegex(listed.stderr, r"Keys may be missing in \d+ % of the ring.* without n4 and n5")
        lines = self.ringctl("keys", "--json").stdout.splitlines()
        error = json.loads("".join(lines[len(KEYS):]))
        self.assertEqual((error["error"], error["missing_nodes"]), ("quorum_not_met", ["n4", "n5"]))
        self.assertEqual(sum(gap["last"] - gap["first"] + 1 for gap in error["gaps"]),
                         json.loads(self.ringctl("status", "--json").stdout)["unlistable_slots"])

        first_gap = f"/api/v1/keys?first={error['gaps'][0]['first']}"
        self.assertEqual(nodes[0].call("GET", first_gap).status, 503)
        self.assertEqual(sorted(nodes[0].call("GET", f"{first_gap}&partial=true").json["gaps"][0]["missing"]), ["n4", "n5"])

        self.said(4, "export", self.box.folder / "all.jsonl", *BRIEFLY)
        self.said(4, "export", self.box.folder / "all.jsonl", "--prefix", "k/", *BRIEFLY)
        self.assertFalse((self.box.folder / "all.jsonl").exists())
        said = self.said(4, "delete", "--prefix", "k/", "--yes", *BRIEFLY)
        self.assertIn(f"deleted {len(KEYS)} of", said)
        self.assertIn("Some keys may be left", said)
        self.said(4, "delete", "--prefix", "nothing/", "--yes", *BRIEFLY)

    def test_the_status_knows_full_disks(self):
        nodes = self.cluster("--strict", "lock/", size=4)

        def fill(node):
            node.api("faults", "POST", {"disk": {"full": True}})
            wait_for("all notice", lambda: all(
                not member["takes_writes"]
                for each in nodes for member in each.api("members")["members"] if member["name"] == node.name))

        def failing(prefix):
            return sum(nodes[3].call("PUT", f"/api/v1/kv/{prefix}{number}", b"v", {"Idempotency-Key": "a"}).status != 200
                       for number in range(60))

        fill(nodes[0])
        self.assertIn("Every key can be read and written", self.said(0, "status"))
        self.assertEqual((failing("one/"), failing("lock/one/")), (0, 0))
        fill(nodes[1])
        self.assertRegex(self.said(4, "status"), r"Every ordinary key can be read and written.* fail for \d+ % of the strict")
        self.assertEqual(failing("two/"), 0)
        self.assertGreater(failing("lock/two/"), 0)
        self.assertIn("STRICT KEYS WRITE", self.box.ctl("cluster", "whatif"))

    def test_writes_fail_over_between_host_names(self):
        self.box.host = "127.0.0.1"
        nodes = self.cluster()
        self.box.environment["RINGCTL_URL"] = ",".join(node.url.replace("127.0.0.1", "localhost") for node in nodes)
        nodes[0].freeze()
        self.said(0, "put", "hung", "1")
        nodes[0].stop(signal.SIGKILL)
        self.said(0, "put", "dead", "2")
        self.said(0, "import", self.save("one.jsonl", '{"key": "imported", "value": "3"}\n'))
        self.said(0, "delete", "hung")
        self.assertEqual(self.box.ctl("keys", "--sort"), "dead\nimported\n")
        stranger = f"http://localhost:{self.box.free_port()}"
        self.assertIn("another cluster", self.said(6, "put", "k", "v", "--url", f"{stranger},{nodes[1].url}"))


if __name__ == "__main__":
    unittest.main()
