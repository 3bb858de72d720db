# SPDX-License-Identifier: GPL-3.0-or-later
"""The alerts of real nodes, with a receiver of the test's own."""

import base64
import json
import signal
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from usage import Usage, settle, wait_for

SECRET = "T0PSECRET"


class Receiver(ThreadingHTTPServer):
    """Answers with `status`, and repeats the path in the body, as many servers do."""

    def __init__(self, host):
        super().__init__((host, 0), Handler)
        self.status, self.requests, self.retry_after = 200, [], "0"
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def url(self, path, login=""):
        return f"http://{login}{self.server_address[0]}:{self.server_port}{path}"

    def texts(self):
        return [json.loads(body)["text"] for _, _, body in self.requests if body]


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.requests.append((self.path, self.headers, self.rfile.read(int(self.headers.get("Content-Length", 0)))))
        self.send_response(self.server.status)
        self.send_header("Retry-After", self.server.retry_after)
        self.send_header("Location", "/elsewhere")
        self.send_header("Content-Length", str(len(self.path)))
        self.end_headers()
        self.wfile.write(self.path.encode())

    do_POST = do_CONNECT = do_GET

    def log_message(self, *_):
        pass


class Alerts(Usage):
    def setUp(self):
        super().setUp()
        self.receiver = self.enterContext(Receiver(self.box.host))
        self.webhook = self.receiver.url(f"/hooks/{SECRET}")

    def set_webhook(self, url=None, *options):
        return self.said(0, "alerts", "set", "--webhook-file", self.save("webhook", f"{url or self.webhook}\n"), *options)

    def await_copies(self, nodes):
        wait_for("each node has saved the URL", lambda: all(SECRET in (node.data / "alerts.json").read_text() for node in nodes))

    def test_the_url_is_a_secret_of_administrators(self):
        self.box.use_tls()
        node = self.serve("--audit-log", self.box.folder / "audit.log")
        self.assertIn("Alerts are off", self.said(0, "alerts"))
        self.said(6, "alerts", "test")
        shown = self.set_webhook(None, "--name", "the team's chat")
        self.assertIn("Alerts go to the team's chat (Mattermost)", shown)
        self.assertIn(self.webhook, self.said(0, "alerts", "--show-urls"))
        self.assertEqual(node.api("members")["members"][0]["keys"], 0)

        for role, quiet in ("reader", 403), ("operator", 200):
            self.box.ctl("user", "add", role, "--role", role, "--no-password")
            login = {"Authorization": "Bearer " + self.box.ctl("token", "create", role).strip()}
            shown += json.dumps(node.api("alerts", headers=login))
            self.assertEqual(node.call("PUT", "/api/v1/alerts", {"webhook_url": ""}, login).status, 403)
            self.assertEqual(node.call("PUT", "/api/v1/alerts/quiet?ttl_s=60", None, login).status, quiet)
        for self.receiver.status, hint in (404, "wrong or revoked"), (302, "no redirect"):
            shown += self.said(1, "alerts", "test")
            self.assertIn(hint, shown)
        self.assertEqual([path for path, _, _ in self.receiver.requests], [f"/hooks/{SECRET}"] * 2)
        self.set_webhook(f"http://{self.box.free_address()}/{SECRET}")
        shown += self.said(1, "alerts", "test")
        self.assertIn("refuses the connection", shown)
        for bad in f"ftp://{self.box.host}/{SECRET}", f"{self.webhook} x", SECRET, self.webhook + "x" * 2100, "":
            shown += self.said(2, "alerts", "set", "--webhook-file", self.save("bad", bad))
        shown += self.said(2, "alerts", "set", "--webhook-file", self.webhook)
        shown += self.said(2, "alerts", "set", "--name", self.webhook)
        shown += self.said(0, "alerts") + self.said(0, "alerts", "--json") + node.call("GET", "/metrics").body.decode()
        self.await_copies([node])
        node.stop()
        self.assertNotIn(SECRET, shown + node.log.read_text() + (self.box.folder / "audit.log").read_text())
        self.assertEqual((node.data / "alerts.json").stat().st_mode & 0o077, 0)

    def test_each_part_is_changed_alone(self):
        self.serve()
        self.set_webhook(self.receiver.url("", "ann:p%40ss@"), "--format", "alertmanager")
        self.said(0, "alerts", "set", "--heartbeat-file", self.save("beat", self.receiver.url("/beat")))
        self.assertEqual(self.said(0, "alerts", "test"), "n1 has delivered a test message.\nn1 has delivered a heartbeat.\n")
        (headers, body), = [request[1:] for request in self.receiver.requests if request[0] == "/api/v2/alerts"]
        self.assertEqual(headers["Authorization"], "Basic " + base64.b64encode(b"ann:p@ss").decode())
        self.assertEqual(json.loads(body)[0]["labels"]["alertname"], "RingmasterTest")
        wait_for("the node sends a heartbeat by itself", lambda: "the last one at" in self.said(0, "alerts"))
        self.assertIn("No alert begins until", self.said(0, "alerts", "quiet", "2h"))
        self.said(2, "alerts", "quiet", "8d")
        self.assertNotIn("No alert begins", self.said(0, "alerts", "quiet", "off"))
        self.assertRegex(self.said(0, "alerts", "off", "heartbeat"), "Alerts go to Alertmanager.\nNo heartbeat")
        self.assertIn("Alerts are off", self.said(0, "alerts", "off"))

    def test_each_receiver_gets_its_own_fields(self):
        self.serve()
        for path, options, fields in [("/v1/spaces/A/messages", [], {"text"}),
                                      ("/services/T/B/x", [], {"text", "mrkdwn", "unfurl_links"}),
                                      ("/ops/", ["--format", "alertmanager"], {"labels", "annotations", "endsAt"})]:
            self.set_webhook(self.receiver.url(path), *options)
            self.said(0, "alerts", "test")
            asked, _, body = self.receiver.requests[-1]
            self.assertEqual(set(json.loads(body.strip(b"[]"))), fields)
        self.assertEqual(asked, "/ops/api/v2/alerts")

    def test_only_alerts_use_the_proxy_and_all_nodes_keep_a_pause(self):
        """The receiver stands for the proxy."""
        plain, proxy = self.box.environment, self.receiver.url("", "ann:word@")
        self.box.environment = plain | {"http_proxy": proxy, "https_proxy": proxy, "no_proxy": ""}
        n1, n2 = self.cluster("--replicas", 2, size=2)
        self.box.environment = plain
        plain["RINGCTL_URL"] = n1.url
        self.receiver.status = 403
        self.set_webhook(f"https://chat.invalid/{SECRET}")
        self.assertIn("through the proxy", self.said(1, "alerts", "test"))
        self.receiver.status, self.receiver.retry_after = 429, "600"
        self.set_webhook(f"http://chat.invalid/{SECRET}")
        self.assertIn("too many requests", self.said(1, "alerts", "test"))
        n1.api("alerts/test", "POST")  # follows the write of the pause
        self.assertIn("asked for a pause", self.said(1, "alerts", "test", "--url", n2.url))
        self.receiver.status = 200
        self.set_webhook("http://chat.invalid/other")
        self.said(0, "alerts", "test", "--url", n2.url)
        self.assertEqual([path for path, _, _ in self.receiver.requests],
                         ["chat.invalid:443", f"http://chat.invalid/{SECRET}", "http://chat.invalid/other"])

    def test_a_backup_brings_the_alerts_into_a_new_cluster(self):
        self.box.use_tls()
        old = self.serve(name="old")
        self.set_webhook()
        self.box.ctl("backup", "backups")
        old.stop()
        self.serve("--audit-log", self.box.folder / "audit.log", name="new")
        for other in "/one", "/two":  # more changes than the backup has
            self.set_webhook(self.receiver.url(other))
        said = self.box.ctl("restore", "backups", "--users", "--yes")
        self.assertRegex(said, "users and tokens: not in the backup.*\n.*alerts' settings: as in the backup")
        wait_for("the URL is back", lambda: self.webhook in self.said(0, "alerts", "--show-urls"))
        self.await_text(self.box.folder / "audit.log", "alerts-restored")

    def test_a_node_that_restarts_without_a_quorum_sends(self):
        n1, n2, n3 = nodes = self.cluster("--alert-delay", "5s")
        self.set_webhook()
        self.await_copies(nodes)
        for node in nodes:
            node.stop(signal.SIGKILL)
        n3.start([n1])
        wait_for("the begin arrives", self.receiver.texts)
        self.assertRegex(self.receiver.texts()[0], r"(?s)^Critical in \w+: n1 and n2 do not answer.*Sent by n3")
        self.assertIn("No alert begins until", self.said(0, "alerts", "quiet", "1h"))
        self.said(0, "alerts", "set", "--heartbeat-file", self.save("beat", self.receiver.url("/beat")))
        wait_for("the heartbeat is held back", lambda: "cut off from most members" in self.said(0, "alerts"))

        n1.start([n3])
        n2.start([n3])
        settle(nodes)
        wait_for("the end arrives, though n1 leads now", lambda: "No alert is open" in self.receiver.texts()[-1])
        wait_for("a heartbeat arrives", lambda: any(path == "/beat" for path, _, _ in self.receiver.requests))
        self.assertEqual({text.split()[0] for text in self.receiver.texts()[1:]}, {"Ended"})
        wait_for("all nodes know of the silence", lambda: all("quiet_until" in node.api("alerts") for node in nodes))


if __name__ == "__main__":
    unittest.main()
