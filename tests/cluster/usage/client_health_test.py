# SPDX-License-Identifier: GPL-3.0-or-later
"""Health says what a client gets, also where the quorums are whole."""

import base64
import contextlib
import json
import select
import socket
import socketserver
import ssl
import threading
import unittest

from usage import Usage, found, wait_for


class Gate(socketserver.ThreadingTCPServer):
    """Forwards a port. As with a firewall, established connections outlive its closing."""
    daemon_threads = True
    block_on_close = False

    def __init__(self, host, target):
        super().__init__((host, 0), None)
        self.target = target.split(":")
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, client_address):
        with contextlib.suppress(OSError), socket.create_connection(self.target) as node:
            other = {request: node, node: request}
            while data := (end := select.select(other, [], [])[0][0]).recv(65536):
                other[end].sendall(data)

    def close(self):
        self.shutdown()
        self.server_close()


class ClientHealth(Usage):
    def test_ports_that_no_client_reaches(self):
        nodes = [self.node_with_redis(name) for name in ("n1", "n2", "n3")]
        gates = [Gate(self.box.host, node.http) for node in nodes]
        for node, gate in zip(nodes, gates):
            self.addCleanup(gate.close)
            node.options += ["--advertise-http", f"{self.box.host}:{gate.server_address[1]}"]
        found(nodes)
        self.box.environment["RINGCTL_URL"] = nodes[0].url
        wait_for("each port is probed by one node", lambda: sorted(
            (each["node"], each["port"]) for node in nodes for each in node.api("report")["probes"]
        ) == [(node.name, port) for node in nodes for port in ("HTTP", "Redis")])
        wait_for("all ports are in order", lambda: "ports" in nodes[0].api("findings")["in_order"])
        self.assertEqual([node.api("traces")["traces"] for node in nodes], [[], [], []])

        gates[1].close()
        self.await_findings(nodes[0], ("port_closed", "warning", ["n2"]))
        self.assertIn("warning: The HTTP port of n2 is closed", self.said(0, "status"))
        gates[0].close()
        gates[2].close()
        wait_for("clients are known to be out", lambda: nodes[0].api("findings")["verdict"] == "Clients cannot connect")
        for command, code in ("health", 2), ("status", 4):
            said = self.said(code, command)
            self.assertIn("Clients cannot connect", said)
            self.assertNotIn("Every key", said)

    def test_a_lone_node_behind_a_translation_is_well(self):
        node = self.serve("--advertise-http", self.box.free_address())
        wait_for("its port is probed", lambda: "ports" in node.api("findings")["in_order"].lower())
        self.await_findings(node)

    def test_a_disk_that_hangs_while_no_client_writes(self):
        node = self.serve("--enable-fault-injection")
        node.api("faults", "POST", {"disk": {"slow_ms": 60_000}})
        self.await_findings(node, ("requests_fail", "critical", ["n1"]))

    def test_one_starting_node_of_three_serves_no_key(self):
        nodes = self.cluster()
        for node in nodes:
            node.stop()
        nodes[0].start(nodes)
        wait_for("n1 answers", lambda: nodes[0].api("findings"))
        self.assertEqual(nodes[0].api("findings")["verdict"], "All requests fail")

    def test_refused_logins_and_handshakes(self):
        self.box.use_tls()
        node = self.serve()
        self.box.ctl("user", "add", "checkout", "--role", "writer", "--no-password")
        token = {"Authorization": "Bearer " + self.box.ctl("token", "create", "checkout", "--ttl", "2s").strip()}

        def use(headers):
            return {node.call("PUT", "/api/v1/kv/order?overwrite=true", b"paid", headers).status for _ in range(10)}

        wait_for("the token has expired", lambda: use(token) == {401})
        self.await_findings(node, ("logins_refused", "critical", ["checkout"]))
        self.assertIn("its access token has expired", self.said(2, "health"))

        for _ in range(10):
            with self.assertRaises(ssl.SSLError), socket.create_connection(node.http.split(":")) as link:
                ssl.create_default_context().wrap_socket(link, server_hostname=self.box.host)
        use({"Authorization": "Basic " + base64.b64encode(b"my-password:checkout").decode()})
        wait_for("the other refusals are reported", lambda: len(node.api("report")["refused_logins"]) == 3)
        self.box.ctl("user", "add", "shop", "--role", "reader", "--no-password")
        self.assertEqual(use({"Authorization": "Bearer " + self.box.ctl("token", "create", "shop").strip()}), {403})
        wait_for("the missing right is found", lambda: "lacks the rights" in self.box.run("ringctl", "health").stdout)
        self.assertNotIn("my-password", json.dumps(node.api("report")))

    def test_a_wrong_option_is_unknown_and_a_dismissal_lasts(self):
        node = self.serve()
        for words in ["--timeout", "3000"], ["--url"], ["extra"], ["--history", "--local"], ["--dismiss", "node_down"]:
            self.said(3, "health", *words)
        self.said(0, "health", "--dismiss", "no_alerts")
        node.stop()
        found([node])
        wait_for("the dismissal is back", lambda: node.api("report")["dismissed"] == ["no_alerts"])
        self.said(0, "health", "--recall", "no_alerts")
        self.assertEqual(node.api("report")["dismissed"], [])


if __name__ == "__main__":
    unittest.main()
