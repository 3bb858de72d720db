# SPDX-License-Identifier: GPL-3.0-or-later
"""Both clients, installed outside the checkout from a wheel and from `npm pack`, pass the same calls."""

import json
import os
import re
import select
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import unittest
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from client_cases import REFUSED, WRONG_CALLS, binary, call, cases, failure, get
from usage import ROOT, WAIT_SECONDS, Usage, wait_for

INTERPRETERS = {"py": [sys.executable, "-B"], "mjs": ["node"]}
PASSWORD = "größer: als acht"
installed = None  # the folder of an application that has both packages


def setUpModule():
    global installed
    folder = Path(unittest.enterModuleContext(tempfile.TemporaryDirectory(prefix="ringmaster-clients-")))
    source, installed = shutil.copytree(ROOT / "resources/clients", folder / "source"), folder / "application"
    installed.mkdir()

    def run(*command):
        subprocess.run(command, cwd=folder, env=os.environ | {"HOME": str(folder)}, check=True, stdout=subprocess.DEVNULL)

    run(sys.executable, "-m", "pip", "wheel", "--no-index", "--no-build-isolation", source / "python")
    run(sys.executable, "-m", "pip", "install", "--no-index", "--target", installed, *folder.glob("*.whl"))
    run("npm", "pack", "--offline", "--silent", source / "javascript")
    run("npm", "install", "--offline", "--no-audit", "--prefix", installed, *folder.glob("*.tgz"))
    shutil.rmtree(source)
    for language in INTERPRETERS:
        shutil.copy(Path(__file__).with_name(f"client_driver.{language}"), installed)


class Driver:
    """A process with one of the clients."""

    def __init__(self, box, language):
        self.language = language
        self.process = box.enter_context(subprocess.Popen(
            [*INTERPRETERS[language], f"client_driver.{language}"], cwd=installed, env=box.environment, encoding="utf-8",
            stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        box.callback(self.process.kill)

    def at_once(self, calls):
        print(json.dumps(calls), file=self.process.stdin, flush=True)
        if not select.select([self.process.stdout], [], [], 120)[0]:
            raise TimeoutError(f"{self.language} does not answer {calls[0]}")
        return json.loads(self.process.stdout.readline())

    def ask(self, one):
        return self.at_once([one])[0]


class Clients(Usage):
    def setUp(self):
        super().setUp()
        self.box.environment.pop("PYTHONPATH", None)
        self.drivers = [Driver(self.box, language) for language in INTERPRETERS]

    def check(self, driver, *steps):
        for step, wanted in steps:
            self.assertEqual(driver.ask(step), wanted, f"{driver.language}: {step}")

    def check_wrong_calls(self, driver):
        for wrong in WRONG_CALLS:
            with self.subTest(driver.language, call=wrong):
                self.check(driver, (wrong, REFUSED))


class ClosedCluster(Clients):
    """The drivers have started before the cluster, so their environment has neither addresses nor credentials."""

    def setUp(self):
        super().setUp()
        self.box.use_tls()
        self.nodes = self.cluster("--strict", "strict/", "--change-log", "8M", "--durability", "relaxed")
        self.ca = str(self.box.pki / "ca.crt")
        self.nodes[0].api("users/ann", "PUT", {"role": "writer", "password": PASSWORD})
        self.token = self.nodes[0].api("tokens", "POST", {"user": "ann", "ttl_s": 3600})["token"]
        wait_for("all know the token", lambda: all(
            node.api("whoami", headers={"Authorization": f"Bearer {self.token}"}) for node in self.nodes))

    def connect(self, driver, **options):
        addresses = [node.http for node in self.nodes]
        self.check(driver, (call("connect", addresses, **{"ca": self.ca, "patience_s": 60} | options), None))

    def check_cases(self, driver, stage):
        for name, steps in cases(f"i/{driver.language}/{stage}/").items():
            with self.subTest(name, language=driver.language, stage=stage):
                self.check(driver, *steps)

    def test_the_table_passes_before_and_after_the_clients_node_is_killed(self):
        wait_for("the index is accepted", lambda: self.nodes[0].api("indexes?prefix=i/", "PUT"))
        wait_for("the index is complete", lambda: all(
            [each["complete"] for each in node.api("indexes")["indexes"]] == [True] for node in self.nodes))
        for driver in self.drivers:
            self.connect(driver, user="ann", password=PASSWORD)
            self.check_cases(driver, "password")
            self.connect(driver, token=self.token)
            self.check_wrong_calls(driver)
            self.check(driver, (get("k", "values"), []))
            self.check_cases(driver, "token")
            sums = driver.at_once([call("increment", f"strict/{driver.language}")] * 40)
            self.assertEqual(sorted(sums), list(range(1, 41)))
        self.nodes[0].stop(signal.SIGKILL)
        for driver in self.drivers:
            self.check(driver, (call("add_to_counter", driver.language), 1))  # Its kept connections lead to the dead node.
            self.check_cases(driver, "killed")

    def test_credentials_reach_calls_watches_and_the_first_programs_of_the_manual(self):
        for driver in self.drivers:
            for options in {}, {"token": "wrong"}, {"user": "ann", "password": "not the password"}:
                self.connect(driver, **options)
                self.check(driver, (call("set", "k", "v"), failure(401)))
            self.connect(driver, ca=None, token=self.token, patience_s=0)
            self.check(driver, (call("add_to_counter", "k"), failure(0)))
            self.connect(driver, token=self.token)
            self.check(driver, (call("watch", driver.language), None), (call("set", driver.language, "v"), None),
                       (call("next_change"), [binary(driver.language.encode()), binary(b"v")]))
        page = (ROOT / "resources/manual/clients/examples.md").read_text()
        for language, fence in ("py", "python"), ("mjs", "js"):
            program = re.search(rf"```{fence}\n(.*?)```", page, re.DOTALL)[1]
            self.assertEqual(len(program.splitlines()), 5)
            (installed / f"first.{language}").write_text(program)
            printed = subprocess.check_output([*INTERPRETERS[language], installed / f"first.{language}"], timeout=WAIT_SECONDS,
                                              env=self.box.environment | {"RINGCTL_TOKEN": self.token})
            self.assertEqual(printed.decode(), "café\n")


class Recorder(BaseHTTPRequestHandler):
    """Stands for a node: notes connections and requests, and ends the connection in place of `unanswered` answers."""

    protocol_version = "HTTP/1.1"

    def setup(self):
        super().setup()
        self.connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.server.links.append(self.connection)

    def answer(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.ids.append(self.headers["Idempotency-Key"])
        if "/changes" in self.path or "/held" in self.path:
            self.server.released.wait()
        if self.server.unanswered:
            self.server.unanswered -= 1
            self.close_connection = True
            return
        counter = {"value": "1", "written_ms": 1, "content_type": "application/vnd.ringmaster.counter+json"}
        body = json.dumps({"context": "c", "sum": 1, "siblings": [counter]}).encode()
        with suppress(BrokenPipeError):
            self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body))

    do_GET = do_PUT = do_POST = do_DELETE = answer


class Connections(Clients):
    def recorder(self, driver, patience_s):
        server = self.enterContext(ThreadingHTTPServer((self.box.host, 0), Recorder))
        server.socket.listen(1024)
        server.links, server.ids, server.unanswered, server.released = [], [], 0, threading.Event()
        self.addCleanup(server.released.set)
        threading.Thread(target=server.serve_forever, args=[0.05], daemon=True).start()
        self.addCleanup(server.shutdown)
        server.address = f"{self.box.host}:{server.server_port}"
        self.check(driver, (call("connect", [server.address], patience_s=patience_s), None))
        return server

    def test_wrong_calls_send_nothing_and_right_ones_share_a_connection(self):
        for driver in self.drivers:
            server = self.recorder(driver, 0)
            self.check_wrong_calls(driver)
            self.check(driver, *[(get("k", "json"), 1), (call("set", "k", "v"), None)] * 10)
            self.assertEqual((len(server.links), len(server.ids)), (1, 20))

    def test_a_connection_that_has_ended_while_idle_fails_no_increment(self):
        for driver in self.drivers:
            server = self.recorder(driver, 0)
            self.check(driver, (get("k", "json"), 1))
            server.links[0].shutdown(socket.SHUT_RDWR)
            self.check(driver, (call("add_to_counter", "k"), 1))
            self.assertEqual((len(server.links), len(server.ids)), (2, 2))

    def test_a_kept_connection_that_ends_after_the_request_doubles_no_write(self):
        for driver in self.drivers:
            for step, patience_s, outcome, requests in [
                    (call("add_to_counter", "k"), 60, failure(0, may_exist=True), 1),
                    (call("update_map", "k", add={"n": 1}), 60, failure(0, may_exist=True), 1),
                    (call("set", "k", "v"), 60, None, 2),
                    (get("k", "json"), 0, 1, 2)]:
                server = self.recorder(driver, patience_s)
                self.check(driver, (get("k", "json"), 1))
                server.ids, server.unanswered = [], 1
                self.check(driver, (step, outcome))
                self.assertEqual(server.ids, server.ids[:1] * requests, f"{driver.language}: {step}")

    def test_a_forked_or_pickled_python_client_opens_its_own_connection(self):
        server = self.recorder(self.drivers[0], 0)
        program = ("import os, pickle, sys, ring_client; client = ring_client.Client(sys.argv[1]); client.get('k')\n"
                   "if os.fork(): os.wait(); pickle.loads(pickle.dumps(client)).get('k')\n"
                   "client.get('k')")
        subprocess.run([*INTERPRETERS["py"], "-c", program, server.address], cwd=installed, check=True, timeout=WAIT_SECONDS)
        self.assertEqual((len(server.links), len(server.ids)), (3, 4))

    def test_python_errors_and_results_are_pickled_and_copied_whole(self):
        program = """if True:
            import copy, pickle, ring_client, ring_watch
            error, state = ring_client.RingError(503, {"error": "e"}, True), ring_client.State([b"v"], "c", 1, expires_ms=2)
            batch = ring_client.BatchError([state, error])
            error.task = batch.task = 7
            for one in error, batch, state, ring_watch.Change(b"k", b"v", None, False, {}):
                for other in copy.copy(one), copy.deepcopy(one), *(pickle.loads(pickle.dumps(one, n)) for n in range(6)):
                    assert repr((other, vars(other))) == repr((one, vars(one))), vars(other)"""
        subprocess.run([*INTERPRETERS["py"], "-c", program], cwd=installed, check=True, timeout=WAIT_SECONDS)

    def start_javascript(self, program, *servers):
        head = ('import { Client } from "ringmaster-client"; const nodes = process.argv.slice(1);'
                'const many = (count, call) => Promise.all(Array.from({ length: count }, call));')
        process = self.box.enter_context(subprocess.Popen(
            ["node", "--input-type=module", "-e", head + program, *(server.address for server in servers)], cwd=installed))
        self.box.callback(process.kill)
        return process

    def test_javascript_calls_share_few_connections_and_pass_long_polls(self):
        server = self.recorder(self.drivers[1], 0)
        process = self.start_javascript("""
            const client = new Client(nodes, 0), closer = new AbortController();
            const polls = many(200, () => client.request("GET", "changes", { wait_ms: 300_000 }));
            const last = client.request("GET", "changes", { signal: closer.signal }).catch((error) => error.name);
            await many(500, () => client.get("k"));
            closer.abort();
            if (await last === "AbortError") await client.get("k");
            await polls;""", server)
        wait_for("the reads have passed the polls", lambda: len(server.ids) == 128 + 501)
        self.assertLessEqual(len(server.links), 128 + 64)
        server.released.set()
        self.assertEqual((process.wait(WAIT_SECONDS), len(server.ids)), (0, 200 + 501))

    def test_waiting_javascript_calls_leave_a_failed_node_with_their_patience_unspent(self):
        failing, sound = (self.recorder(self.drivers[1], 0) for _ in range(2))
        process = self.start_javascript("""
            const client = new Client(nodes, 60_000), now = performance.now.bind(performance);
            const first = client.get("k").then(() => { performance.now = () => now() + 61_000; });
            many(63, () => client.get("held")).catch(() => {});
            client.get("k");
            client.get("held").catch(() => {});
            await Promise.all([first, many(300, () => client.addToCounter("k"))]);""", failing, sound)
        wait_for("all connections are busy", lambda: len(failing.ids) == 2 + 64)
        sound.released.set()
        for link in failing.links[:3]:  # A read on one of the two kept connections is only repeated.
            link.shutdown(socket.SHUT_RDWR)
        wait_for("the increments have moved on", lambda: sum(map(bool, sound.ids)) == 300)
        failing.released.set()
        self.assertEqual((process.wait(WAIT_SECONDS), any(failing.ids)), (0, False))


class Contents(unittest.TestCase):
    def test_the_packages_have_the_version_the_licence_and_types_and_need_nothing(self):
        version = re.search(r"project\(Ringmaster VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text())[1]
        wheel, tarball = installed / f"ringmaster_client-{version}.dist-info", installed / "node_modules/ringmaster-client"
        self.assertNotIn("Requires-Dist", (wheel / "METADATA").read_text())
        self.assertRegex((wheel / "METADATA").read_text(), r"\nLicense(-Expression)?: MIT\n")
        manifest = json.loads((tarball / "package.json").read_text())
        self.assertEqual((manifest["version"], manifest["license"], manifest.get("dependencies")), (version, "MIT", None))
        for folder in wheel, tarball:
            self.assertIn("MIT License", next(folder.rglob("LICENSE")).read_text())
        for name in "ring_client", "ring_watch":
            self.assertTrue((installed / name / "py.typed").exists())
            code, types = ((tarball / f"{name}.{suffix}").read_text() for suffix in ("mjs", "d.mts"))
            exported = r"^export (?:async )?(?:class|function|const) (\w+)"
            self.assertCountEqual(re.findall(exported, code, re.MULTILINE), re.findall(exported, types, re.MULTILINE))

    def test_the_types_declare_each_method_of_the_javascript_client(self):
        tarball = installed / "node_modules/ringmaster-client"
        code = (tarball / "ring_client.mjs").read_text().partition("export class Client")[2]
        methods = re.findall(r"^    async \*?(\w+)\(", code, re.MULTILINE)
        declared = re.findall(r"^    (\w+)[(<]", (tarball / "ring_client.d.mts").read_text(), re.MULTILINE)
        self.assertEqual({*methods, "constructor"}, set(declared))


if __name__ == "__main__":
    unittest.main()
