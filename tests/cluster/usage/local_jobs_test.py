# SPDX-License-Identifier: GPL-3.0-or-later
"""The jobs and the acts on nodes for a cluster on this machine, and which cluster a command means."""

import json
import os
import shutil
import signal
import subprocess
import socket
import unittest
from pathlib import Path

from usage import WAIT_SECONDS, Usage, wait_for

NOBODY = 65534


class LocalJobs(Usage):
    def start(self, folder, *options):
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop", "--dir", folder)
        self.box.ctl("cluster", "start", "--detach", "--base-port", 0, "--dir", folder, *options)
        return folder

    def nodes(self, folder):
        report = json.loads(self.box.run("ringctl", "cluster", "status", "--json", "--dir", folder).stdout)
        return {node["name"]: node for node in report["nodes"]}

    def command_lines(self, folder):
        return [Path(f"/proc/{node['pid']}/cmdline").read_text() for node in self.nodes(folder).values()]

    def test_a_command_acts_on_the_cluster_that_the_address_names(self):
        default = self.start(self.box.folder / ".local/share/ringmaster/local", "--nodes", 2)
        other = self.start("other", "--nodes", 2)
        by_hand = self.cluster(size=2)[0].url
        before = self.command_lines(default)
        for command in (["kill", "n2"], ["pause", "n2"], ["resume", "n2"], ["stop", "n2"], ["start", "n2"], ["stop"], ["status"],
                        ["configure", "--set", "history=1", "--yes"], ["destroy", "local", "--yes"]):
            for address in by_hand, f"http://{self.box.free_address()}":
                self.assertIn("does not manage", self.said(6, "cluster", *command, "--url", address))
                self.assertIn("does not manage", self.said(6, "cluster", *command, RINGCTL_URL=address))
        for command in ["put", "k", "v"], ["cluster", "pause", "n2"]:
            self.assertIn("Nothing was changed", self.said(6, *command, "--dir", default,
                                                           "--url", self.nodes(other)["n1"]["url"]))
        self.assertEqual(self.command_lines(default), before)
        self.said(0, "cluster", "kill", "n2", "--url", self.nodes(other)["n1"]["url"])
        self.assertEqual([self.nodes(folder)["n2"]["state"] for folder in (default, other)], ["serving", "died"])

    def test_the_variable_never_leads_to_the_default_cluster(self):
        default = self.start(self.box.folder / ".local/share/ringmaster/local", "--nodes", 1)
        other = self.start(self.box.folder / "other", "--nodes", 1)
        variable = {"RINGCTL_URL": self.nodes(other)["n1"]["url"]}
        self.assertIn(variable["RINGCTL_URL"], self.said(0, "cluster", "status", **variable))
        self.said(0, "cluster", "configure", "--set", "history=1", "--yes", "--force", **variable)
        self.assertEqual(["history" in self.command_lines(folder)[0] for folder in (default, other)], [False, True])
        self.said(0, "cluster", "stop", **variable)
        self.assertIn('"ringctl cluster start"', self.said(5, "get", "k", **variable))
        self.said(0, "cluster", "start", "--detach", **variable)
        self.said(3, "get", "k", **variable)
        self.said(0, "cluster", "stop", **variable)
        self.said(0, "cluster", "destroy", "local", "--yes", **variable)
        self.assertIn("Nothing was changed", self.said(6, "cluster", "destroy", "local", "--yes", **variable))
        self.assertEqual(self.nodes(default)["n1"]["state"], "serving")

    def test_an_address_means_the_cluster_that_runs_there(self):
        default = self.start(self.box.folder / ".local/share/ringmaster/local", "--nodes", 1)
        variable = {"RINGCTL_URL": self.nodes(default)["n1"]["url"]}
        self.box.ctl("cluster", "stop", "--dir", default)
        twin = shutil.copytree(default, self.box.folder / "twin")
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop", "--dir", twin)
        self.box.ctl("cluster", "start", "--detach", "--dir", twin)
        self.said(0, "cluster", "stop", **variable)
        self.assertEqual(self.nodes(twin)["n1"]["state"], "stopped")

    def test_ctrl_c_stops_only_the_nodes_that_the_command_has_started(self):
        folder, out = self.start("shop"), self.box.folder / "out"
        self.box.ctl("cluster", "stop", "n2", "--dir", folder)
        start = self.box.spawn([self.box.programs / "ringctl", "cluster", "start", "--dir", folder], out)
        self.await_text(out, "Press Ctrl-C")
        start.send_signal(signal.SIGINT)
        start.wait(WAIT_SECONDS)
        self.assertEqual([name for name, node in self.nodes(folder).items() if node["state"] != "serving"], ["n2"])

    @unittest.skipUnless(os.geteuid() == 0, "only root can be another user")
    def test_another_account_is_served_only_on_request(self):
        folder = self.start("shop", "--nodes", 1, "--redis")
        node = self.nodes(folder)["n1"]

        def answers(user, address, request):
            script = 'exec 3<>"/dev/tcp/${0%:*}/${0#*:}" && printf "$1" >&3 && head -c 1 <&3'
            return subprocess.run(["bash", "-c", script, address, request], user=user, cwd="/", capture_output=True).stdout != b""
        ports = [(node["url"].removeprefix("http://"), r"GET /health HTTP/1.0\r\n\r\n"), (node["redis"], r"PING\r\n")]
        self.assertEqual([answers(user, *port) for user in (0, NOBODY) for port in ports], [True, True, False, False])
        self.box.ctl("cluster", "configure", "--set", "accounts=all", "--yes", "--force", "--dir", folder)
        self.assertEqual([answers(NOBODY, *port) for port in ports], [True, True])

    def test_the_advice_for_one_stopped_node_starts_only_that_node(self):
        folder = self.start(self.box.folder / "shop")
        variable = {"RINGCTL_URL": self.nodes(folder)["n1"]["url"]}
        self.box.ctl("put", "k", "v", "--dir", folder)
        self.box.ctl("cluster", "kill", "n1", "--dir", folder)
        advice = self.said(5, "get", "k", **variable)
        self.assertIn(f'To ask them, add --dir {folder}. Or start n1 with "ringctl cluster start n1 --dir {folder}".', advice)
        self.assertIn("v", self.said(0, "get", "k", "--dir", folder, **variable))
        self.said(0, "cluster", "start", "n1", "--dir", folder, **variable)
        self.assertIn("v", self.said(0, "get", "k", **variable))

    def test_the_folder_has_the_addresses_and_one_node_can_be_paused_stopped_and_started(self):
        folder = self.start("shop")
        self.said(0, "put", "greeting", "hello", "--dir", folder)
        self.said(0, "cluster", "pause", "n1", "--dir", folder)
        wait_for("n1 is frozen", lambda: "State:\tT" in Path(f"/proc/{self.nodes(folder)['n1']['pid']}/status").read_text())
        self.said(0, "cluster", "resume", "n1", "--dir", folder)
        self.said(0, "cluster", "stop", "n1", "--dir", folder)
        self.assertIn("stopped exit_code=0", self.said(0, "cluster", "logs", "n1", "--lines", 1, "--dir", folder))
        self.said(6, "cluster", "pause", "n1", "--dir", folder)
        self.assertEqual(self.box.ctl("--dir", folder, "get", "greeting"), "hello")
        self.said(0, "cluster", "start", "n1", "--dir", folder)
        self.said(0, "cluster", "status", "--dir", folder)

    def test_the_node_that_ends_the_quorum_is_taken_down_with_a_warning(self):
        folder = self.start("shop")
        self.assertNotIn("warning", self.said(0, "cluster", "pause", "n3", "--dir", folder))
        self.assertEqual(self.nodes(folder)["n3"]["state"], "paused")
        self.assertIn("Writes fail for all keys", self.said(0, "cluster", "stop", "n2", "--dir", folder))
        self.assertEqual(self.nodes(folder)["n2"]["state"], "stopped")

    def test_the_remedy_for_a_damaged_store_works(self):
        folder = self.start("shop")
        self.said(0, "put", "order", "paid", "--dir", folder)
        self.said(0, "cluster", "stop", "n1", "--dir", folder)
        (self.box.folder / folder / "n1/data/ringmaster.db").write_bytes(b"U" * 16384)
        self.said(1, "cluster", "start", "n1", "--dir", folder)
        finding = json.loads(self.box.run("ringctl", "health", "--json", "--dir", folder).stdout)["findings"][0]
        self.assertEqual(finding["code"], "store_damaged")
        self.said(0, *finding["remedy"]["command"], "--yes")
        self.assertEqual(self.box.ctl("--url", self.nodes(folder)["n1"]["url"], "get", "order"), "paid")
        self.assertIn("nothing was set aside", self.said(0, "cluster", "start", "n2", "--rejoin", "--yes", "--dir", folder))
        self.said(0, "cluster", "status", "--dir", folder)

    def test_a_plan_names_the_writes_that_it_may_give_up(self):
        folder = self.start("shop")
        plan = ["cluster", "start", "n1", "--rejoin", "--dry-run", "--dir", folder]
        self.assertNotIn("may be lost", self.said(0, *plan))
        for node in "n1", "n2":
            self.said(0, "cluster", "stop", node, "--dir", folder)
        self.assertIn("may be lost unless the data of n2 returns", self.said(0, *plan))

    def test_an_option_is_checked_applied_and_taken_back(self):
        folder = self.start("shop", "--set", "cache-mb=16", "--history", 2)
        configure = ["cluster", "configure", "--yes", "--dir", folder]
        before = self.nodes(folder)
        self.assertIn("--cache-mb", self.said(2, *configure, "--set", "cache-mb=plenty"))
        self.assertIn("Restart with", self.said(0, *configure, "--set", "cache-mb=32", "--dry-run"))
        self.assertEqual(self.nodes(folder), before)
        self.said(0, *configure, "--set", "cache-mb=32", "--unset", "history")
        for line in self.command_lines(folder):
            self.assertEqual((line.count("--cache-mb"), "--cache-mb=32" in line, "--history" in line), (1, True, False))
        # The options are checked for one node, and only n2 cannot open this file.
        with socket.socket(socket.AF_UNIX) as unwritable:
            unwritable.bind(str(self.box.folder / folder / "n2/audit"))
            self.assertIn("was taken back", self.said(1, *configure, "--set", "audit-log=audit"))
        self.assertFalse([line for line in self.command_lines(folder) if "--audit-log" in line])

    def test_the_flags_for_redis_and_the_change_log_are_settings_like_any_other(self):
        folder = self.start("shop", "--nodes", 2)
        configure = ["cluster", "configure", "--yes", "--dir", folder, "--redis", "on", "--change-log", "1M"]
        self.assertIn("--force", self.said(6, *configure))
        before = self.nodes(folder)
        self.assertIn("Restart with", self.said(0, *configure, "--force", "--dry-run"))
        self.assertEqual(self.nodes(folder), before)
        report = json.loads(self.box.ctl(*configure, "--force", "--set", "cache-mb=32", "--json"))
        self.assertEqual([node["change_log"] for node in report["nodes"]], ["1M", "1M"])
        for node in report["nodes"]:
            socket.create_connection(("127.0.0.1", int(node["redis"].split(":")[1]))).close()
        self.assertIn("nothing to do", self.said(0, *configure))

    def test_a_node_that_has_left_the_ring_or_was_killed_takes_the_settings_later(self):
        folder = self.start("shop", "--nodes", 4)
        self.said(0, "cluster", "leave", "n4", "--yes", "--dir", folder)
        self.said(0, "cluster", "kill", "n3", "--dir", folder)
        self.said(0, "cluster", "configure", "--redis", "on", "--force", "--yes", "--dir", folder)
        self.assertEqual(self.nodes(folder)["n3"]["state"], "died")
        self.said(0, "cluster", "start", "n3", "--dir", folder)
        self.assertIn("--redis", self.command_lines(folder)[2])

    def test_a_node_retires_and_the_cluster_is_destroyed(self):
        folder = self.start("shop", "--nodes", 4)
        self.said(0, "put", "greeting", "hello", "--dir", folder)
        self.said(0, "cluster", "retire", "n1", "--yes", "--dir", folder)
        self.said(0, "cluster", "start", "--detach", "--dir", folder)
        self.assertEqual([self.nodes(folder)["n1"][field] for field in ("pid", "state")], [0, "removed"])
        self.said(0, "cluster", "status", "--dir", folder)
        self.assertEqual(self.box.ctl("get", "greeting", "--quorum", 3, "--dir", folder), "hello")
        self.assertIn("Add a node first", self.said(6, "cluster", "retire", "n2", "--yes", "--dir", folder))
        pids = [node["pid"] for node in self.nodes(folder).values() if node["pid"]]
        notes = self.save("shop/notes", "mine")
        self.assertIn("is called local", self.said(6, "cluster", "destroy", "shop", "--dir", folder))
        self.said(0, "cluster", "destroy", "local", "--dir", folder)
        self.assertEqual(list(notes.parent.iterdir()), [notes])
        wait_for("the nodes have ended", lambda: not any(Path(f"/proc/{pid}/fd/2").exists() for pid in pids))


if __name__ == "__main__":
    unittest.main()
