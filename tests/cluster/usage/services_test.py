# SPDX-License-Identifier: GPL-3.0-or-later
"""Outside services as they behave: real ones where Debian has them, otherwise stand-ins."""

import http.client
import http.server
import json
import subprocess
import threading
import unittest

from usage import WAIT_SECONDS, Node, Usage, wait_for


def status_at(address, path, body=None, **headers):
    link = http.client.HTTPConnection(address, timeout=WAIT_SECONDS)
    try:
        link.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body), headers)
        return link.getresponse().status
    finally:
        link.close()


class Services(Usage):
    def certify(self, name, issuer, *extensions):
        words = f"req -x509 -newkey ec -pkeyopt group:P-256 -nodes -subj /CN={name} -keyout {name}.key -out {name}.crt"
        words += f" -CA {issuer}.crt -CAkey {issuer}.key" if issuer else ""
        words += "".join(f" -addext {each}" for each in extensions)
        subprocess.run(["openssl", *words.split()], cwd=self.box.folder, check=True, capture_output=True)

    def start(self, *options, name="n1"):
        node = Node(self.box, name, ["--replicas", 1, *options])
        node.start()
        return node

    def stand_in(self, answer):
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                self.rfile.read(int(self.headers.get("Content-Length", 0)))
                self.wfile.write(b"HTTP/1.0 %d -\r\nX-Consul-Index: 1\r\n\r\n%s" % answer)
            do_PUT = do_POST = do_GET
        server = self.enterContext(http.server.ThreadingHTTPServer((self.box.host, 0), Handler))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        return f"http://{self.box.host}:{server.server_port}"

    def test_an_intermediate_authority_and_a_wildcard_work_through_both_load_balancers(self):
        for name, issuer in (("corp", None), ("ca", "corp"), ("sibling", "corp")):
            self.certify(name, issuer)
        self.certify("n1", "ca", "basicConstraints=CA:FALSE", "extendedKeyUsage=serverAuth,clientAuth",
                     f"subjectAltName=IP:{self.box.host},DNS:n1,DNS:localhost,DNS:*.db.example")
        node = self.start(*"--tls-cert n1.crt --tls-key n1.key --tls-ca ca.crt --anonymous reader".split())
        self.await_text(node.log, " serving")
        self.said(9, "status", "--url", node.http, "--ca", "sibling.crt")
        for command in (["haproxy", "-db", "-f"], ["nginx", "-g", "daemon off; master_process off;", "-p", ".", "-c"]):
            address, config = self.box.free_address(), self.box.folder / f"{command[0]}.cfg"
            self.box.ctl("proxy", "--url", node.http, "--ca", "ca.crt", "--format", command[0], "--listen", address,
                         "--output", config)
            self.box.spawn([*command, config], self.box.folder / "proxy.log")
            wait_for(command[0] + " serves", lambda: status_at(address, "/api/v1/members", Host="a.db.example") == 200)
            self.assertEqual(status_at(address, "/api/v1/members", Host="a.b.db.example"), 403)

    def test_etcd_may_begin_to_ask_for_the_password_at_any_time(self):
        address, peer = self.box.free_address(), "http://" + self.box.free_address()
        self.box.spawn(f"etcd --listen-client-urls http://{address} --advertise-client-urls http://{address} --bcrypt-cost 4 "
                       f"--listen-peer-urls {peer} --initial-advertise-peer-urls {peer} --initial-cluster default={peer}".split(),
                       self.box.folder / "etcd.log")
        wait_for("etcd serves", lambda: status_at(address, "/health") == 200)
        options = ["--discover", f"etcd:http://{address}", "--discover-ttl=6s", "--discover-secret", self.save("s", "root:pw")]
        first = self.start(*options)
        self.await_text(first.log, " serving")
        for path, body in [("user/add", {"name": "root", "password": "pw"}), ("role/add", {"name": "root"}),
                           ("user/grant", {"user": "root", "role": "root"}), ("enable", {})]:
            self.assertEqual(status_at(address, "/v3/auth/" + path, body), 200)
        self.start(*options, name="n2")
        wait_for("n1 sees both entries", lambda: b"discovery_listed 2" in first.call("GET", "/metrics").body)
        self.assertNotIn("cannot be used: status 4", first.log.read_text())

    def test_a_registry_that_cannot_work_says_what_it_needs(self):
        for kind, answer, need in [("consul", (200, b"[]"), "node:read"), ("etcd", (404, b"not found"), "enable-grpc-gateway"),
                                   ("etcd", (400, b"CommonName of client"), "without a common name")]:
            node = self.start("--discover", f"{kind}:{self.stand_in(answer)}", "--discover-ttl=6s", name=f"n{answer[0]}")
            self.await_text(node.log, need)
            node.stop()

    def test_two_clusters_with_their_own_users_share_zookeeper(self):
        port = self.box.free_port()
        config = self.save("zoo.cfg", f"clientPortAddress={self.box.host}\nclientPort={port}\ntickTime=500\ndataDir=./z\n"
                           "admin.enableServer=false\nforceSync=no\n")
        self.box.spawn(["java", "-Xmx128m", "-cp", "/usr/share/java/zookeeper.jar",
                        "org.apache.zookeeper.server.ZooKeeperServerMain", config], self.box.folder / "zoo.log")
        for name in ("shop", "blog"):
            node = self.start("--cluster", name, "--discover", f"zookeeper:{self.box.host}:{port}", "--discover-ttl=4s",
                              "--discover-secret", self.save(name + ".secret", name + ":pw"), name=name)
            self.await_text(node.log, " serving")

    def test_a_brokers_refusal_is_named(self):
        broker = self.enterContext(subprocess.Popen([self.box.programs / "kafka_mock_broker", "writes", "1"],
                                                    stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0))
        broker.stdin.write(b"fail 19\n" * 500)
        node = self.serve("--log", f"kafka:{broker.stdout.readline().decode().strip()}/writes", "--kafka-load", "2s",
                          "--kafka-properties", self.save("k", "message.max.bytes=10485760"))
        node.write(b"k", b"v")
        wait_for("the refusal is named", lambda: "in-sync" in str(node.api("stats")["kafka"]))


if __name__ == "__main__":
    unittest.main()
