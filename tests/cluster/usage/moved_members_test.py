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
        subprocess.run(["ip", "link", "set", "lo", "up"], env=self.box.environment, check=True)
        for file in (self.hosts, self.save("nsswitch.conf", "hosts: files\n")):
            subprocess.run(["mount", "--bind", file, f"/etc/{file.name}"], check=True)
            self.addCleanup(subprocess.run, ["umount", f"/etc/{file.name}"], check=True)

    def place(self, nodes, network):
        """Gives each node an address in the network, and publishes it as NAME.ring."""
        lines = ""
        for number, node in enumerate(nodes, 1):
            host = f"{network}.{number}"
            node.http, node.peer = f"{host}:8101", f"{host}:7101"
            lines += f"{host} {node.name}.ring\n"
        with self.hosts.open("r+") as hosts:  # the file is never empty, and keeps its size
            hosts.write(lines)

    def found_by_name(self, size, *options):
        nodes = [Node(self.box, f"n{number}", ["--insecure", "--replicas", size, "--advertise", f"n{number}.ring", *options])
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

    def test_a_client_follows_a_node_to_its_new_address(self):
        node, = self.found_by_name(1, "--change-log", "1M")
        output = self.box.folder / "watch.log"
        self.box.spawn([self.box.programs / "ringctl", "watch", "--url", "n1.ring:8101"], output)
        wait_for("the watch follows", lambda: node.write(b"before", b"tea") and "before" in output.read_text())
        node.stop()
        self.place([node], "127.0.2")
        node.start()
        settle([node])
        node.write(b"after", b"milk")
        wait_for("the watch has the write", lambda: "milk" in output.read_text(), WELL_BELOW_QTS_CACHE_SECONDS)

    def test_a_client_tries_each_address_of_a_name(self):
        self.box.use_tls()
        self.box.environment["RESOLV_MULTI"] = "on"
        self.box.host = "localhost"
        self.hosts.write_text("127.0.0.1 localhost\n127.0.0.2 localhost\n127.0.0.3 localhost\n")
        node = Node(self.box, "n1", ["--replicas", 1, "--first-start"])
        node.http = "127.0.0.3:8101"
        node.start()
        self.await_text(node.log, " serving ")
        self.said(0, "put", "k", "tea", "--url", "https://localhost:8101")

    def test_a_client_names_a_host_that_does_not_resolve(self):
        self.assertIn("Host not found", self.box.run("ringctl", "get", "k", "--url", "nowhere.ring:8101").stderr)


if __name__ == "__main__":
    unittest.main()
