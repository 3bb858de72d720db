# SPDX-License-Identifier: GPL-3.0-or-later
"""A check that fails names the server and the remedy, and changes nothing."""

import re
import shlex
import unittest
from pathlib import Path

from on_servers import Host, OnServers


class ChecksTest(OnServers):
    SERVERS = [Host("db1"), Host("db2"), Host("db3"), Host("locked", password_only=True)]

    def setUp(self):
        super().setUp()
        self.bare = self.files_of_op("db1")

    def assert_refused(self, *patterns, servers="db1,db2,db3", options=()):
        """Each pattern matches the refusal, and the servers that have no fault are as they were."""
        said = self.refusal("start", "--on", servers, "--name", "shop", "--ssh-config", self.hosts.ssh_config, *options, code=1)
        for pattern in patterns:
            self.assertRegex(said.partition("ringctl: ")[2], pattern)
        self.assert_nothing_has_changed()

    def assert_nothing_has_changed(self):
        self.assertEqual(self.files_of_op("db1"), self.bare)
        self.assertEqual(self.node_processes("db1"), [])
        self.assertEqual(list(self.folder.rglob("*")), [])

    def test_a_dry_run_shows_the_plan(self):
        steps = self.create("db1,db2,db3", "--dry-run")["steps"]
        self.assertLessEqual({"db1", "db2", "db3"}, {step["subject"] for step in steps})
        self.assert_nothing_has_changed()

    def test_a_server_that_is_off(self):
        self.hosts.power_off("db2")
        self.addCleanup(self.hosts.power_on, "db2")
        self.assert_refused("db2 does not answer", "Check that it runs")

    def test_a_login_that_needs_a_password(self):
        self.assert_refused("locked.*password", "ssh-copy-id", servers="db1,db2,locked")

    def test_a_changed_host_key(self):
        key = (self.hosts.folder / "db2.key").read_text()
        self.hosts.wipe("db2", new_key=True)
        self.addCleanup(self.hosts.wipe, "db2")
        self.addCleanup((self.hosts.folder / "db2.key").write_text, key)
        self.assert_refused("db2", "ssh-keygen")
        self.assertEqual(self.hosts.logins("db2"), 0)

    def test_another_architecture(self):
        self.hosts.set_machine("db2", "riscv64")
        self.addCleanup(self.hosts.set_machine, "db2", "")
        self.assert_refused("db2.*riscv64", "ringmaster-node-.*-riscv64.tar.gz", "--bundle")

    def test_a_small_disk(self):
        self.hosts.resize_disk("db2", 40)
        self.addCleanup(self.hosts.resize_disk, "db2", 20000)
        self.assert_refused("db2.*free", "another disk")

    def test_a_wrong_clock(self):
        self.hosts.shift_clock("db3", -7200)
        self.addCleanup(self.hosts.shift_clock, "db3", 0)
        self.assert_refused("clock of db3", "NTP")

    def test_a_folder_that_op_cannot_write(self):
        self.hosts.shell("db1", "install -d -o op /srv/data")
        self.addCleanup(self.hosts.shell, "db1", "rm -r /srv/data")
        self.bare = self.files_of_op("db1")
        self.assert_refused("db2.*cannot write /srv.*another folder", "db3.*/srv", options=["--server-folder", "/srv/data/shop"])

    def test_a_port_in_use(self):
        self.hosts.shell("db2", "/usr/sbin/sshd -p 8101 -o PidFile=/run/other.pid")
        self.addCleanup(self.hosts.reboot, "db2")
        self.assert_refused("db2.*port 8101", "choose another base port")

    def test_an_address_that_the_server_lacks(self):
        self.assert_refused(r"db2.*10\.77\.0\.99", r"own addresses: 10\.77\.0\.12", options=["--address", "db2=10.77.0.99"])

    def test_a_blocked_tcp_port(self):
        self.hosts.block("tcp", 7101, source="db1", to="db3")
        self.addCleanup(self.hosts.unblock)
        self.assert_refused("db1 cannot reach db3", "TCP port 7101", "Open that port")

    def test_a_blocked_udp_port(self):
        self.hosts.block("udp", 7101, to="db2")
        self.addCleanup(self.hosts.unblock)
        self.assert_refused("db1, db3 cannot reach db2.*UDP port 7101", "Open that port")

    def test_one_server_under_two_names(self):
        self.assert_refused("db1 and op@db1", "each server once", servers="db1,db2,op@db1")

    def test_the_readme_passes_all_checks_and_destroy_leaves_nothing(self):
        readme = (Path(__file__).resolve().parents[3] / "README.md").read_text()
        lines = re.findall(r"^ringctl (.*)$", readme, re.MULTILINE)
        self.assertIn("--on db1,db2,db3", lines[0])
        for line in [*lines, "cluster destroy shop"]:
            process = self.spawn_as_typed(*shlex.split(line, comments=True))
            said = process.communicate(timeout=400)
            self.assertEqual(process.returncode, 0, (line, said))
        self.assert_nothing_has_changed()

    def test_an_invalid_option(self):
        self.assert_refused("cache-mb.*not a number", options=["--set", "cache-mb=plenty"])


if __name__ == "__main__":
    unittest.main()
