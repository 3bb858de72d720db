# SPDX-License-Identifier: GPL-3.0-or-later
"""The job "maintain" reboots three servers, while applications use the cluster and a receiver waits for alerts."""

import contextlib
import json
import signal
import subprocess
import sys
import unittest

from on_servers import Application, Host, OnServers
from host_set import HostError

RECEIVER = """
import http.server
class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.rfile.read(int(self.headers["Content-Length"])).decode(), flush=True)
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("10.77.0.254", 9094), Receiver).serve_forever()
"""
NAMES = ("db1", "db2", "db3")


class MaintenanceTest(OnServers):
    SERVERS = [Host("db1", init="systemd"), Host("db2", debian=13, init="systemd"), Host("db3", init="systemd")]

    def test_servers_reboot_in_turn(self):
        self.run_steps(self.create_with_alerts_and_load, self.an_account_that_may_not_reboot_stops_no_node,
                       self.all_reboot_without_an_alert, self.an_interrupted_job_alerts_and_repeats_nothing,
                       self.no_request_has_failed_twice)

    def decide(self, server, action, result):
        rule = f'polkit.addRule(function(a) {{ if (a.id.indexOf("org.freedesktop.login1.{action}") == 0) return "{result}"; }});'
        self.hosts.shell(server, 'echo "$2" >"/etc/polkit-1/rules.d/$1.rules"; systemctl restart polkit', action, rule)

    def boots(self, server):
        return self.hosts.shell(server, "cat /var/log/sshd.log").count("listening on 0.0.0.0")

    def alerts(self):
        return [line for line in (self.home / "alerts").read_text().splitlines() if "Test: " not in line]

    def create_with_alerts_and_load(self):
        self.decide("db3", "set-self-linger", "no")  # so only the job starts its node
        self.create(",".join(NAMES), "--set", "alert-delay=8s")
        self.assertEqual(self.of_nodes("returns_after_reboot"), {"n1": True, "n2": True, "n3": False})
        with open(self.home / "alerts", "w") as file:
            receiver = subprocess.Popen(self.hosts.on_network(sys.executable, "-c", RECEIVER), stdout=file,
                                        stderr=subprocess.DEVNULL)
        self.addCleanup(receiver.wait)
        self.addCleanup(receiver.kill)
        (self.home / "webhook").write_text("http://10.77.0.254:9094/\n")
        self.ringctl("alerts", "set", "--webhook-file", self.home / "webhook")
        self.ringctl("user", "add", "shop", "--role", "writer", "--no-password")
        login = (self.folder / "pki/ca.crt").read_text(), self.ringctl("token", "create", "shop").strip()
        urls = list(self.of_nodes("url").values())
        self.assertIn("has delivered a test message", self.ringctl("alerts", "test"))
        self.applications = [self.enterContext(contextlib.closing(Application(self.hosts))) for _ in urls]
        for number, application in enumerate(self.applications):
            application.call("use", [urls[number], urls[number - 1]], *login)  # two addresses allow one retry

    def an_account_that_may_not_reboot_stops_no_node(self):
        self.assertIn("db3: The account op cannot reboot", self.refusal("maintain", "--reboot"))
        for server in NAMES:
            self.decide(server, "reboot", "yes")

    def all_reboot_without_an_alert(self):
        self.hosts.shell("db1", "shutdown -r +600")  # the job must not wait for that one
        self.job("maintain", "--reboot")
        self.assertEqual([self.boots(server) for server in NAMES], [2, 2, 2])
        self.assertEqual(self.of_nodes("state"), {"n1": "serving", "n2": "serving", "n3": "serving"})
        self.assertEqual(self.alerts(), [])

    def an_interrupted_job_alerts_and_repeats_nothing(self):
        def interrupt_when(what, probe):
            job = self.spawn("cluster", "maintain", "db3", "--run", "echo ran >>runs; cat gate", "--reboot", "--yes")
            self.wait_for(what, probe)
            job.send_signal(signal.SIGINT)
            self.assertIn("cluster continue", job.communicate()[1])

        def has_rebooted():
            with contextlib.suppress(HostError):
                return self.boots("db3") == 3

        self.as_op("db3", "mkfifo gate; : >runs")
        interrupt_when("the command runs", lambda: self.as_op("db3", "cat runs") != "")
        self.wait_for("an alert names db3", lambda: "db3 does not answer" in "".join(self.alerts()))
        self.assertIn("still runs there", self.spawn("cluster", "start", "n3").communicate()[1])
        first = json.loads(self.spawn("health", "--json").communicate()[0])["findings"][0]
        self.assertEqual(first["remedy"]["action"], "continue")
        self.as_op("db3", ": >gate")
        interrupt_when("db3 has rebooted", has_rebooted)
        self.job("continue")
        self.assertEqual((self.as_op("db3", "cat runs"), self.boots("db3")), ("ran\n", 3))
        self.assertEqual(self.of_nodes("state")["n3"], "serving")

    def no_request_has_failed_twice(self):
        for application in self.applications:
            self.assertEqual(application.call("take_errors"), [])
            self.assertGreater(application.call("writes"), 100)
        print(f"{sum(application.call('writes') for application in self.applications)} writes, and as many reads")


if __name__ == "__main__":
    unittest.main()
