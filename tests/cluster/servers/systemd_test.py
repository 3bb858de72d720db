# SPDX-License-Identifier: GPL-3.0-or-later
"""What servers do by themselves while no ringctl runs, in a folder whose name a shell or systemd could misread."""

import shutil
import signal
import time
import unittest

from on_servers import Host, OnServers

FOLDER = """my "shop's" $HOME `id` 100%h; \\n"""


class SystemdTest(OnServers):
    SERVERS = [Host("db1", init="systemd"), Host("db2", debian=13, init="systemd"),
               Host("db3", init="systemd", polkit=False), Host("db4")]

    def test_nodes_are_supervised_with_the_laptop_off(self):
        self.run_steps(
            self.create_in_an_odd_folder, self.the_status_says_which_nodes_stay_down, self.nodes_return_after_a_crash,
            self.nodes_return_after_a_reboot, self.other_nodes_stay_down_and_say_why, self.lingering_is_used_once_it_is_allowed,
            self.a_killed_node_stays_down_after_a_reboot, self.a_node_that_cannot_start_says_why,
            self.the_timer_has_made_a_backup, self.a_lost_timer_is_named_and_set_again,
            self.a_bad_boot_loses_neither_node_nor_backup, self.a_second_job_is_refused, self.destroy_removes_the_units)

    def await_the_laptop_is_off(self):
        self.wait_for("nothing runs on the laptop", self.hosts.laptop_processes, [])

    def await_a_node_on(self, server, other_than=()):
        self.wait_for(f"a node runs on {server}", lambda: bool(set(self.node_processes(server)) - set(other_than)))

    def await_all_serve(self):
        self.await_serving("n1", "n2", "n3", "n4")

    def create_in_an_odd_folder(self):
        self.folder = self.home / FOLDER
        self.address = self.hosts.add_address("db2")
        self.create("db1,db2,db3,db4", "--server-folder", FOLDER, "--address", f"db2={self.address}", "--zones", "a,b")
        self.ringctl("put", "greeting", "hello")
        self.job("schedule", "--when", "every 1m", "--on", "db1")
        self.assertIn(self.address, self.nodes()["n2"]["url"])
        for host in self.SERVERS:
            self.assertEqual(self.as_op(host.name, "ls"), f"{FOLDER}\n")

    def the_status_says_which_nodes_stay_down(self):
        self.assertEqual(self.of_nodes("returns_after_reboot"), {"n1": True, "n2": True, "n3": False, "n4": False})
        self.assertIn("loginctl enable-linger", self.ringctl("cluster", "status"))

    def nodes_return_after_a_crash(self):
        nodes = self.nodes().values()
        self.await_the_laptop_is_off()
        for node in nodes:
            self.hosts.shell(node["server"], f"kill -KILL {node['pid']}")
        for node in nodes:
            self.await_a_node_on(node["server"], other_than=[node["pid"]])
        self.await_all_serve()

    def nodes_return_after_a_reboot(self):
        self.await_the_laptop_is_off()
        self.hosts.reboot("db1")
        self.hosts.reboot("db2", clean=True)
        self.await_a_node_on("db1")
        self.await_a_node_on("db2")
        self.await_all_serve()
        self.assertEqual(self.ringctl("get", "greeting", "--raw"), "hello")

    def other_nodes_stay_down_and_say_why(self):
        self.hosts.reboot("db3")
        self.hosts.reboot("db4")
        self.await_states(n1="serving", n2="serving", n3="died", n4="died")
        self.assertRegex(self.nodes()["n3"]["problem"], "reboot|restart")

    def lingering_is_used_once_it_is_allowed(self):
        self.hosts.shell("db3", "loginctl enable-linger op")
        self.job("start")
        self.assertTrue(self.nodes()["n3"]["returns_after_reboot"])
        self.await_the_laptop_is_off()
        self.hosts.reboot("db3")
        self.await_a_node_on("db3")
        self.await_all_serve()

    def a_killed_node_stays_down_after_a_reboot(self):
        self.ringctl("cluster", "kill", "n2")
        self.hosts.reboot("db2")
        self.hosts.shell("db2", "systemctl start user@1000")  # returns when the user's units have started
        self.await_states(n1="serving", n2="killed", n3="serving", n4="serving")
        self.assertEqual(self.node_processes("db2"), [])

    def a_node_that_cannot_start_says_why(self):
        self.as_op("db2", 'chmod 0 "$1/n2/data"', FOLDER)
        self.spawn("cluster", "start", "n2").communicate()
        self.await_states(n1="serving", n2="died", n3="serving", n4="serving")
        self.assertIn("n2/data", self.nodes()["n2"]["problem"])
        self.as_op("db2", 'chmod 700 "$1/n2/data"', FOLDER)
        self.ringctl("cluster", "start", "n2")
        self.await_all_serve()

    def the_timer_has_made_a_backup(self):
        self.wait_for("a backup is verified", lambda: (self.status()["backup"].get("last") or {}).get("verified"))
        self.assertIn("verified", self.ringctl("cluster", "status"))
        self.assertNotEqual(self.as_op("db1", 'ls "$1/backups"', FOLDER), "")

    def a_lost_timer_is_named_and_set_again(self):
        self.as_op("db1", "rm .config/systemd/user/*.timer")
        self.assertIn("db1 has lost its timer", self.ringctl("cluster", "status"))
        self.job("start")
        status = self.ringctl("cluster", "status")
        self.assertNotIn("lost its timer", status)
        self.assertIn("notice: No alerts are set", status)  # only a node's report says so

    def a_bad_boot_loses_neither_node_nor_backup(self):
        """The power fails in a restart, the backup falls due meanwhile, and the disk is mounted late."""
        self.job("schedule", "--when", time.strftime("%H:%M", time.gmtime(time.time() - 7200)))
        self.as_op("db1", 'touch -c -d "2 days ago" .local/share/systemd/timers/stamp-*')
        self.as_op("db1", 'ln -s restarting "$1/n1/down"; mv "$1" disk', FOLDER)
        self.hosts.reboot("db1")
        self.hosts.shell("db1", "systemctl start user@1000")
        before = self.as_op("db1", "readlink disk/backup/verified")
        self.as_op("db1", 'mv disk "$1"', FOLDER)
        self.await_all_serve()
        self.wait_for("the backup is made up for", lambda: self.as_op("db1", 'readlink "$1/backup/verified"', FOLDER) != before)

    def a_second_job_is_refused(self):
        first = self.spawn("cluster", "configure", "--set", "cache-mb=32", "--yes")
        self.wait_for("the first job runs", lambda: bool(self.status().get("unfinished")))
        first.send_signal(signal.SIGSTOP)
        self.refusal("renew", code=6)
        self.refusal("continue", code=6, folder=shutil.copytree(self.folder, self.home / "second laptop"))
        first.send_signal(signal.SIGCONT)
        said = first.communicate()
        self.assertEqual(first.returncode, 0, said)

    def destroy_removes_the_units(self):
        self.job("destroy", "shop")
        for host in self.SERVERS:
            self.assertEqual(self.node_processes(host.name), [])
            self.assertEqual(self.as_op(host.name, "find . -name '*.service' -o -name '*.timer'"), "")
        self.assertEqual(self.as_op("db1", 'ls -A "$1"', FOLDER), "backups\n")
        self.assertEqual(self.as_op("db2", "ls"), "")


if __name__ == "__main__":
    unittest.main()
