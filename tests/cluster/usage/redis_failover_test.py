# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's libraries go on when they lose their node: with a list of sentinels, and redis-py also behind HAProxy or nginx.

Needs Debian's Python."""

import os
import signal
import subprocess
import sys
import unittest
from pathlib import Path

import redis

from failover import PASSWORD, USER, Failover
from usage import wait_for

CLIENTS = {name: [program, Path(__file__).with_name(f"failover_client.{ending}")] for name, program, ending in [
    ("redis-py", sys.executable, "py"), ("redis-rb", "ruby", "rb"), ("Predis", "php", "php"), ("Perl", "perl", "pl")]}


class WithSentinels(Failover):
    def test_an_open_cluster(self):
        self.check_mishaps(CLIENTS, self.cluster())

    def test_with_tls_and_a_user(self):
        self.check_mishaps(CLIENTS, self.closed_cluster(), self.kill, self.split)


class BehindALoadBalancer(Failover):
    def start_balancer(self, kind, *options):
        """Returns the port for clients of Redis."""
        port, file = self.box.free_port(), self.box.folder / f"{kind}.conf"
        self.box.ctl("proxy", "--format", kind, "--output", file, "--listen", self.box.free_address(),
                     "--redis-listen", f"{self.box.host}:{port}", *options)
        arguments = ["-f", file] if kind == "haproxy" else ["-p", self.box.folder, "-c", file, "-g", "daemon off;"]
        with (self.box.folder / f"{kind}.log").open("wb") as log:
            process = subprocess.Popen([kind, *arguments], env=self.box.environment, stdout=log, stderr=log,
                                       start_new_session=True)
        self.box.callback(process.wait)
        self.box.callback(os.killpg, process.pid, signal.SIGKILL)  # with the workers of nginx
        return port

    def check_balancers(self, nodes, *options, **login):
        ports = [self.start_balancer(kind, *options) for kind in ("haproxy", "nginx")]
        clients = [self.enterContext(redis.Redis(self.box.host, port, socket_timeout=30, **login)) for port in ports]

        def writes(client):
            try:
                return client.set("key", "value") and client.get("key") == b"value"
            except redis.RedisError:
                return False

        for client in clients:
            wait_for("the load balancer serves", lambda: writes(client))
            victim = next(node for node in nodes if node.name == client.info()["node"])
            victim.stop(signal.SIGKILL)
            wait_for("the client goes on", lambda: writes(client))
            self.assertNotEqual(client.info()["node"], victim.name)
            victim.start(nodes)
            wait_for("the node is back", lambda: victim.call("GET", "/health").status == 200)

    def test_an_open_cluster(self):
        self.check_balancers(self.cluster())

    def test_with_tls_and_a_user(self):
        nodes = self.closed_cluster()
        key, certificate = self.box.folder / "balancer.key", self.box.folder / "balancer.crt"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-subj", "/CN=balancer", "-keyout", key, "-out", certificate], check=True, capture_output=True)
        both = self.save("balancer.pem", certificate.read_bytes() + key.read_bytes())
        self.check_balancers(nodes, "--listen-cert", both, ssl=True, ssl_ca_certs=str(certificate), username=USER,
                             password=PASSWORD)

    def test_without_a_redis_port_only_a_watcher_writes_the_file(self):
        self.serve()
        file = self.box.folder / "nginx.conf"
        command = ["proxy", "--format", "nginx", "--output", file, "--redis-listen"]
        self.assertIn("numeric address", self.said(2, *command, "6379"))
        self.assertIn("--redis-listen 0.0.0.0:6379 can be reached", self.said(2, *command, "0.0.0.0:6379"))
        self.assertIn("different ports", self.said(2, *command, "127.0.0.1:8100"))
        refused = self.box.run("ringctl", *command, "127.0.0.1:6379")
        self.assertNotEqual(refused.returncode, 0)
        self.assertIn("Start the nodes with --redis", refused.stderr)
        self.assertFalse(file.exists())
        log = self.box.folder / "watch.log"
        self.box.spawn([self.box.programs / "ringctl", *command, "127.0.0.1:6379", "--watch"], log)
        self.await_text(log, "Wrote")
        self.assertIn("serves only HTTP", log.read_text())
        self.assertNotIn("6379", file.read_text())


if __name__ == "__main__":
    unittest.main()
