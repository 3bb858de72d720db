# SPDX-License-Identifier: GPL-3.0-or-later
"""Members keep their host names and return at new addresses. Runs in a network of its own, with /etc/hosts as DNS."""

import os
import subprocess
import sys
import unittest

from usage import Node, Usage, found, settle, wait_for

WELL_BELOW_QTS_CACHE_SECONDS = 25  # it keeps an address for 60 s


def setUpModule():
    if "RINGMASTER_UNSHARED" not in os.environ:
        os.environ["RINGMASTER_UNSHARED"] = "1"
        os.execvp("unshare", ["unshare", "-nm" if os.getuid() == 0 else "-rnm", sys.executable, "-B", __file__])


class MovedMembers(Usage):
    def setUp(self):
        super().setUp()
        self.hosts = self.save("hosts", "")
        subprocess.run(["sh", "-ec", f"ip link set lo up; mount --bind {self.hosts} /etc/hosts"],
                       env=self.box.environment, check=True)
        self.addCleanup(subprocess.run, ["umount", "/etc/hosts"], check=True)

    def place(self, nodes, network):
        """Gives each node an address in the network, and publishes it as NAME.ring."""
        lines = ""
        for number, node in enumerate(nodes, 1):
            host = f"{network}.{number}"
            node.http, node.peer = f"{host}:8101", f"{host}:7101"
            lines += f"{host} {node.name}.ring\n"
        with self.hosts.open("r+") as hosts:  # the file is never empty, and keeps its size
            hosts.write(lines)

    def found_by_name(self, size):
        nodes = [Node(self.box, f"n{number}", ["--insecure", "--replicas", size, "--advertise", f"n{number}.ring"])
                 for number in range(1, size + 1)]
        self.place(nodes, "127.0.1")
        found(nodes)
        return nodes

    def test_members_reach_each_other_soon_after_dns_has_their_new_addresses(self):
        nodes = self.found_by_name(3)
        for node in nodes:
            node.stop()
        # The nodes start while their names still have the old addresses.
        for number, node in enumerate(nodes, 1):
            node.http, node.peer = f"127.0.2.{number}:8101", f"127.0.2.{number}:7101"
            node.start()
        wait_for("each node has tried the old addresses", lambda: all(
            node.api("members") and "refused" in node.log.read_text().rpartition(" starting ")[2] for node in nodes))
        self.place(nodes, "127.0.2")
        wait_for("all reach all", lambda: all(len(node.reaches()) == 3 for node in nodes), WELL_BELOW_QTS_CACHE_SECONDS)
        settle(nodes)
        nodes[0].write(b"k", b"tea", query="?w=3")


if __name__ == "__main__":
    unittest.main()
