# SPDX-License-Identifier: GPL-3.0-or-later
"""With the laptop off, a real Alertmanager hears of each mishap and of its end, and of no planned work.

RINGMASTER_HEALTHY_SECONDS=3600 makes the healthy time, which has a rolling upgrade in it, last an hour.
"""

import json
import os
import subprocess
import sys
import time
import unittest

from on_servers import Host, OnServers

ALERTMANAGER = "10.77.0.254:9093"  # in the servers' network
HEALTHY_SECONDS = int(os.environ.get("RINGMASTER_HEALTHY_SECONDS", 0))
PROMISED_SECONDS = 120
BEGINS_AFTER_SECONDS = 45
BACKUP_ALLOWED_SECONDS = 120  # for a backup that is due every minute
PEER_PORT = 7101
FOLDER = "ringmaster/shop"

SETTINGS = """
route: {receiver: pager, group_by: ["..."], group_wait: 0s, group_interval: 1s}
receivers: [{name: pager, webhook_configs: [{url: "http://127.0.0.1:9094/", send_resolved: true}]}]
"""
PAGER = """
import http.server, json, time
class Pager(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        for alert in json.loads(self.rfile.read(int(self.headers["Content-Length"])))["alerts"]:
            print(json.dumps({"at": time.time(), "status": alert["status"]} | alert["labels"]), flush=True)
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", 9094), Pager).serve_forever()
"""


class AlertsTest(OnServers):
    SERVERS = [Host(f"db{number}", init="systemd") for number in (1, 2, 3, 4)]

    def test_alertmanager_hears_of_mishaps_only(self):
        self.run_steps(
            self.start_alertmanager, self.create_with_alerts, self.a_healthy_time_with_an_upgrade_sends_nothing,
            self.three_mishaps_begin, self.the_three_end_and_a_split_begins, self.the_split_ends)

    def start_in_network(self, output, *command):
        with open(self.home / output, "w") as file, open(self.home / f"{output}.errors", "w") as errors:
            process = subprocess.Popen(self.hosts.on_network(*command), stdout=file, stderr=errors)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)

    def pages(self):
        """What Alertmanager has passed on, without the test message."""
        pages = map(json.loads, (self.home / "pages").read_text().split("\n")[:-1])
        return [page for page in pages if page["alertname"] != "RingmasterTest"]

    def firing(self):
        latest = {(page["code"], page.get("subject", ""), page["severity"]): page["status"] for page in self.pages()}
        return {labels[:2] for labels, status in latest.items() if status == "firing"}

    def await_pages(self, status, times):
        """times: by code and subject, when that began or ended. Each must be passed on within the promised time."""
        for (code, subject), happened in sorted(times.items(), key=lambda each: each[1]):
            def arrivals(code=code, subject=subject, happened=happened):
                return [page["at"] - happened for page in self.pages()
                        if (page["status"], page["code"], page.get("subject", "")) == (status, code, subject)
                        and page["at"] > happened]
            while not arrivals():
                self.assertLess(time.time() - happened, PROMISED_SECONDS, f"{code} {subject} is not {status}: {self.pages()}")
                time.sleep(0.5)
            self.assertLess(arrivals()[0], PROMISED_SECONDS)
            print(f"    {code} {subject}: {status} after {arrivals()[0]:.0f} s", flush=True)
        self.assertEqual(self.hosts.laptop_processes(), [])

    def start_alertmanager(self):
        (self.home / "alertmanager.yml").write_text(SETTINGS)
        self.start_in_network("pages", sys.executable, "-c", PAGER)
        self.start_in_network("alertmanager", "prometheus-alertmanager", f"--config.file={self.home}/alertmanager.yml",
                              f"--storage.path={self.home}/storage", f"--web.listen-address={ALERTMANAGER}",
                              "--cluster.listen-address=")

    def create_with_alerts(self):
        self.create("db1,db2,db3,db4")
        self.job("schedule", "--when", "every 1m", "--on", "db2")
        (self.home / "webhook").write_text(f"http://{ALERTMANAGER}/api/v2/alerts\n")
        self.ringctl("alerts", "set", "--webhook-file", self.home / "webhook")
        self.assertIn("has delivered a test message", self.ringctl("alerts", "test"))
        self.wait_for("the test message is passed on", lambda: "RingmasterTest" in (self.home / "pages").read_text())

    def a_healthy_time_with_an_upgrade_sends_nothing(self):
        began = time.time()
        self.job("upgrade", "--programs", self.second_build())
        self.wait_for("nothing runs on the laptop", self.hosts.laptop_processes, [])
        end = max(began + HEALTHY_SECONDS, time.time() + BEGINS_AFTER_SECONDS)
        while time.time() < end:
            self.assertEqual(self.pages(), [])
            time.sleep(0.5)

    def backup_timer(self, verb):
        self.as_op("db2", 'XDG_RUNTIME_DIR=/run/user/1000 systemctl --user "$1" "$(basename .config/systemd/user/*.timer)"', verb)

    def is_backing_up(self):
        """Stopping the timer does not end a backup that it has begun."""
        state = self.as_op("db2", 'XDG_RUNTIME_DIR=/run/user/1000 systemctl --user show --value -p ActiveState -p Job '
                                  '"$(basename .config/systemd/user/*.timer .timer).service"')
        return state.split() != ["inactive"]

    def last_backup(self):
        return int(self.as_op("db2", f"readlink {FOLDER}/backup/verified || echo 0").split()[-1])

    def three_mishaps_begin(self):
        """The first node dies, so another one sends. That one has the full disk, and restarts on it."""
        self.wait_for("a backup is made", lambda: self.last_backup() > 0)
        self.backup_timer("stop")
        self.wait_for("no backup runs that the mishaps would fail", self.is_backing_up, False)
        backed_up = self.last_backup()
        self.hosts.power_off("db1")
        died = time.time()
        used = int(self.hosts.shell("db2", "df -m --output=used /").split()[-1])
        self.hosts.resize_disk("db2", used + 1)
        self.hosts.shell("db2", "cat /dev/zero >/ballast || true")
        filled = time.time()
        self.await_pages("firing", {("server_down", "db1"): died, ("disk_full", "db2"): filled})
        self.hosts.shell("db2", 'kill -KILL "$@"', *map(str, self.node_processes("db2")))
        self.await_pages("firing", {("backup_old", ""): backed_up + BACKUP_ALLOWED_SECONDS})
        self.assertEqual(self.firing(), {("server_down", "db1"), ("disk_full", "db2"), ("backup_old", "")})

    def the_three_end_and_a_split_begins(self):
        self.hosts.resize_disk("db2", 20_000)
        freed = time.time()
        self.backup_timer("start")
        self.hosts.power_on("db1")
        returned = time.time()
        self.wait_for("a backup is made", lambda: self.last_backup() > freed)
        backed_up = time.time()
        for protocol in "tcp", "udp":
            self.hosts.block(protocol, PEER_PORT, to="db4")
            self.hosts.block(protocol, PEER_PORT, source="db4")
        self.await_pages("firing", {("split", "db4"): time.time()})
        self.await_pages("resolved", {("server_down", "db1"): returned, ("disk_full", "db2"): freed,
                                      ("backup_old", ""): backed_up})

    def the_split_ends(self):
        self.hosts.unblock()
        self.await_pages("resolved", {("split", "db4"): time.time()})
        self.wait_for("no alert fires", self.firing, set())
        self.assertIn("the last one at", self.ringctl("alerts"))


if __name__ == "__main__":
    unittest.main()
