# SPDX-License-Identifier: GPL-3.0-or-later
"""The test hosts are what the tests of clusters on servers take them for."""

import os
import subprocess
import sys
import time
import unittest
from pathlib import Path

from host_set import HERE, Host, HostSet, obstacle, run, wait_until


def connects(command: list[str]) -> bool:
    return subprocess.run(command, stderr=subprocess.DEVNULL).returncode == 0


def probe(address: str) -> list[str]:
    return ["timeout", "1", "bash", "-c", f"exec 3<>/dev/tcp/{address}/22"]


@unittest.skipIf(obstacle(), obstacle())
class HostsTest(unittest.TestCase):
    hosts: HostSet

    @classmethod
    def setUpClass(cls) -> None:
        cls.hosts = cls.enterClassContext(HostSet(f"self-{os.getpid()}"))
        cls.hosts.up([Host("db1"), Host("db2")])

    def ssh(self, name: str, script: str) -> str:
        return run(*self.hosts.on_laptop("ssh", "-oBatchMode=yes", name, script)).strip()

    def test_the_laptop_reaches_a_server_only_through_the_bastion(self) -> None:
        self.assertFalse(connects(self.hosts.on_laptop(*probe(self.hosts.hosts["db1"].address))))
        before = self.hosts.logins("bastion")
        self.assertEqual(self.ssh("db1", "echo $(id -un) $(hostname)"), "op db1")
        self.assertEqual(self.hosts.logins("bastion"), before + 1)

    def test_a_block_drops_one_direction(self) -> None:
        self.hosts.block("tcp", 22, source="db1", to="db2")
        self.assertFalse(connects(self.hosts.on_host("db1", *probe("db2"))))
        self.assertTrue(connects(self.hosts.on_host("db2", *probe("db1"))))
        self.hosts.unblock()
        self.assertTrue(connects(self.hosts.on_host("db1", *probe("db2"))))

    def test_a_reboot_keeps_the_disk_and_a_wipe_does_not(self) -> None:
        self.ssh("db2", "touch kept")
        self.hosts.reboot("db2")
        self.hosts.reboot("db2", clean=True)
        self.assertEqual(self.ssh("db2", "ls"), "kept")
        self.hosts.wipe("db2")
        self.assertEqual(self.ssh("db2", "ls"), "")

    def test_a_server_shows_its_faults_over_ssh(self) -> None:
        self.hosts.shift_clock("db1", 3600)
        self.hosts.set_machine("db1", "riscv64")
        self.hosts.resize_disk("db1", 50)
        now, machine, size = self.ssh("db1", "date +%s; uname -m; df -m --output=size . | tail -n 1").split()
        self.assertAlmostEqual(int(now), time.time() + 3600, delta=60)
        self.assertEqual((machine, size), ("riscv64", "50"))
        self.assertTrue(connects(self.hosts.on_network(*probe(self.hosts.add_address("db1")))))

    def test_the_set_of_a_killed_test_goes_down(self) -> None:
        name = f"killed-{os.getpid()}"
        script = f"import host_set, os\nwith host_set.HostSet('{name}') as s:\n s.up([])\n os.kill(os.getpid(), 9)"
        self.assertEqual(subprocess.run([sys.executable, "-B", "-c", script], cwd=HERE).returncode, -9)
        killed = HostSet(name)
        wait_until(lambda: not killed.folder.exists(), "the guard has removed the set")
        self.assertFalse(killed.cgroup.exists())
        self.assertNotIn(name, Path("/proc/mounts").read_text())


if __name__ == "__main__":
    unittest.main()
