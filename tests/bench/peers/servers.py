# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers that are compared: started on free ports and in a temporary folder, ended always."""

import base64
import contextlib
import ctypes
import json
import pathlib
import shutil
import socket
import ssl
import subprocess
import time
import urllib.error
import urllib.request
from collections.abc import Iterator
from typing import Any

BUILD = pathlib.Path(__file__).resolve().parents[3] / "build"
PLAIN = BUILD / "release/bin"
LOOPBACK = "127.0.0.1"
VALUE = "v" * 100


class ServerFailed(Exception):
    """A server could not be started; the message says which, and where its log is."""


def free_ports(count):
    """That many different ports; all are held until the last is found."""
    sockets = [socket.socket() for _ in range(count)]
    try:
        for each in sockets:
            each.bind((LOOPBACK, 0))
        return [each.getsockname()[1] for each in sockets]
    finally:
        for each in sockets:
            each.close()


def program(name, hint):
    found = shutil.which(name, path="/usr/sbin:/usr/bin:/usr/local/bin") if "/" not in str(name) else name
    if not found or not pathlib.Path(found).exists():
        raise ServerFailed(f"{name} is not there: {hint}")
    return str(found)


def answers(url, body=None, tls=None):
    """What url answers, parsed; None while it does not answer 200."""
    request = urllib.request.Request(url, body, {"Content-Type": "application/json"} if body else {})
    try:
        with urllib.request.urlopen(request, timeout=2, context=tls) as reply:
            return reply.read()
    except (urllib.error.URLError, OSError):
        return None


def ticks_of(pid: int) -> float:
    """The processor time of a process in units of 10 ms, with its threads and children that have ended."""
    clock = ctypes.c_int()
    if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) != 0:
        raise ServerFailed(f"the process {pid} has ended")
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return time.clock_gettime(clock.value) * 100 + int(fields[13]) + int(fields[14])


def wait_until_idle(server, most_seconds=10):
    """Work that a server has put off belongs to its own load, and must not slow down the next one."""
    end = time.monotonic() + most_seconds
    while time.monotonic() < end:
        ticks = server.cpu_ticks()
        time.sleep(0.7)  # longer than an idle node waits before it folds its journal
        if server.cpu_ticks() - ticks <= 4:
            return


@contextlib.contextmanager
def running(server: Any) -> Iterator[Any]:
    try:
        server.start()
        yield server
    finally:
        server.stop()


class Process:
    """One program, its log in a file. It does not outlive this script, even if that is killed."""

    def __init__(self, name, command, folder, environment=None):
        folder.mkdir(parents=True, exist_ok=True)
        self.name = name
        self.log = folder / f"{name}.log"
        with self.log.open("ab") as log:
            self.started = time.monotonic()
            self.popen = subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", *command], stdin=subprocess.DEVNULL, stdout=log,
                stderr=log, env=environment, start_new_session=True)

    @property
    def pid(self):
        return self.popen.pid

    def wait_until(self, condition, seconds=20):
        """Milliseconds from the start until the condition held."""
        while time.monotonic() < self.started + seconds:
            if condition():
                return (time.monotonic() - self.started) * 1000
            if self.popen.poll() is not None:
                break
            time.sleep(0.001)
        tail = "\n".join(self.log.read_text(errors="replace").splitlines()[-5:])
        self.stop()
        raise ServerFailed(f"{self.name} did not begin to serve. The end of its log:\n{tail}")

    def stop(self):
        if self.popen.poll() is None:
            self.popen.terminate()
            try:
                self.popen.wait(10)
            except subprocess.TimeoutExpired:
                self.popen.kill()
                self.popen.wait()

    def resident_mb(self, field: str = "VmRSS"):
        for line in pathlib.Path(f"/proc/{self.pid}/status").read_text().splitlines():
            if line.startswith(field + ":"):
                return int(line.split()[1]) * 1024 / 1e6
        return 0.0

    def cpu_ticks(self):
        return ticks_of(self.pid)

    def io_count(self, field: str) -> int:
        """A counter of /proc/PID/io, such as read_bytes."""
        counters = dict(line.split(": ") for line in pathlib.Path(f"/proc/{self.pid}/io").read_text().splitlines())
        return int(counters[field])


def http_request(method, target, port, body="", fields=""):
    """A whole request for load.lua. A {key64} in it stands for 20 characters, a {key} for 15."""
    length = len(body.replace("{key64}", "k" * 20))
    head = f"{method} {target} HTTP/1.1\r\nHost: {LOOPBACK}:{port}\r\n{fields}"
    if body:
        head += f"Content-Type: application/json\r\nContent-Length: {length}\r\n"
    return head + "\r\n" + body


class Ring:
    """Nodes of ours in three zones, N=3, every group of writes on disk before it is acknowledged."""

    environment: dict[str, str] | None = None  # of the nodes; None: that of this script

    def __init__(self, bin_folder, folder, name="ring", options=(), size=3):
        self.program = program(bin_folder / "ringnode", "build it with ./packaging/test or ninja ringnode")
        self.folder = folder / name
        self.options = list(options)
        ports = free_ports(2 * size + 1)
        self.http, self.peer, self.redis = ports[:size], ports[size:-1], ports[-1]
        self.nodes = [None] * size
        self.start_ms = []
        self.fields = ""  # of every request of the load

    def start(self):
        for index in range(len(self.nodes)):
            self.start_node(index)
        self.nodes[-1].wait_until(self.all_see_all)

    def add_node(self) -> None:
        """Does not wait for the end of its join."""
        http, peer = free_ports(2)
        self.http.append(http)
        self.peer.append(peer)
        self.nodes.append(None)
        self.start_node(len(self.nodes) - 1, "/api/v1/stats")

    def start_node(self, index, awaited: str = "/health"):
        name = f"n{index + 1}"
        command = [self.program, "--name", name, "--data", str(self.folder / name), "--cluster", "bench",
                   "--http", f"{LOOPBACK}:{self.http[index]}", "--peer", f"{LOOPBACK}:{self.peer[index]}"]
        if index > 0:
            command += ["--join", f"{LOOPBACK}:{self.peer[0]}"]
        else:
            command += ["--redis", f"{LOOPBACK}:{self.redis}"]
        command += ["--zone", "ABC"[index % 3], *self.options, *self.options_of(name)]
        self.nodes[index] = Process(name, command, self.folder, self.environment)
        self.start_ms.append(self.nodes[index].wait_until(
            lambda: self.ask(self.http[index], awaited) is not None))

    def options_of(self, name):
        return []

    def ask(self, port, path):
        return answers(f"http://{LOOPBACK}:{port}{path}")

    def resp_port(self):
        return self.redis

    def cpu_ticks(self):
        return sum(node.cpu_ticks() for node in self.nodes)

    def processes(self):
        return self.nodes

    def restart_last(self):
        self.nodes[-1].stop()
        self.start_node(len(self.nodes) - 1)
        self.nodes[-1].wait_until(self.all_see_all)

    def all_see_all(self):
        for port in self.http:
            reply = self.ask(port, "/api/v1/members")
            members = json.loads(reply)["members"] if reply else []
            if sum(each["state"] == "READY" and each["reachable"] for each in members) != len(self.nodes):
                return False
        return True

    def stop(self):
        for node in self.nodes:
            if node:
                node.stop()

    def url(self):
        return f"http://{LOOPBACK}:{self.http[0]}"

    def ringctl_options(self) -> list[str]:
        return ["--url", ",".join(f"http://{LOOPBACK}:{port}" for port in self.http)]

    def put(self):
        return http_request("PUT", "/api/v1/kv/{key}?w=2", self.http[0], VALUE, self.fields)

    def get(self, quorum):
        return http_request("GET", f"/api/v1/kv/{{key}}?r={quorum}", self.http[0], fields=self.fields)

    def web_file(self):
        return http_request("GET", "/web/icon.svg", self.http[0], fields="X-Key: {key}\r\n")


class ClosedRing(Ring):
    """The same with TLS on every port. The load shows the bearer token of a writer in each request."""

    def __init__(self, bin_folder, folder, options=()):
        super().__init__(bin_folder, folder, "closed", options)
        self.ringctl = program(bin_folder / "ringctl", "build it with ninja ringctl")
        self.pki = self.folder / "pki"
        self.as_root = None
        self.token = ""

    def start(self):
        self.run_pki("init")
        for index in range(len(self.nodes)):
            self.run_pki("issue", "--node", f"n{index + 1}")
        self.as_root = ssl.create_default_context(cafile=self.pki / "ca.crt")
        self.as_root.load_cert_chain(self.pki / "root.crt", self.pki / "root.key")
        super().start()
        self.call("PUT", "/api/v1/users/bench", {"role": "writer"})
        self.token = json.loads(self.call("POST", "/api/v1/tokens", {"user": "bench", "ttl_s": 86400}))["token"]
        self.fields = f"Authorization: Bearer {self.token}\r\n"

    def ringctl_options(self) -> list[str]:
        return ["--url", ",".join(f"https://{LOOPBACK}:{port}" for port in self.http),
                "--ca", str(self.pki / "ca.crt"), "--cert", str(self.pki / "root.crt")]

    def run_pki(self, command, *options):
        subprocess.run([self.ringctl, "pki", command, self.pki, *options], check=True, stdout=subprocess.DEVNULL)

    def call(self, method, path, body):
        request = urllib.request.Request(self.url() + path, json.dumps(body).encode(),
                                         {"Content-Type": "application/json"}, method=method)
        try:
            with urllib.request.urlopen(request, timeout=20, context=self.as_root) as reply:
                return reply.read()
        except OSError as problem:
            raise ServerFailed(f"{method} {path} failed: {problem}") from problem

    def options_of(self, name):
        return ["--tls-cert", str(self.pki / f"{name}.crt"), "--tls-key", str(self.pki / f"{name}.key"),
                "--tls-ca", str(self.pki / "ca.crt")]

    def ask(self, port, path):
        return answers(f"https://{LOOPBACK}:{port}{path}", tls=self.as_root)

    def url(self):
        return f"https://{LOOPBACK}:{self.http[0]}"


class Etcd:
    """Three members of etcd; the load goes to the leader, which is the shortest way for it."""

    def __init__(self, folder):
        self.program = program("etcd", "install etcd-server")
        self.folder = folder / "etcd"
        ports = free_ports(6)
        self.client, self.peer = ports[:3], ports[3:]
        self.members = []
        self.leader = self.client[0]

    def start(self):
        cluster = ",".join(f"e{i + 1}=http://{LOOPBACK}:{port}" for i, port in enumerate(self.peer))
        for index in range(3):
            name = f"e{index + 1}"
            client = f"http://{LOOPBACK}:{self.client[index]}"
            peer = f"http://{LOOPBACK}:{self.peer[index]}"
            command = [self.program, "--name", name, "--data-dir", str(self.folder / name),
                       "--listen-client-urls", client, "--advertise-client-urls", client,
                       "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                       "--initial-cluster", cluster, "--initial-cluster-state", "new",
                       "--quota-backend-bytes", str(8 << 30), "--logger", "zap", "--log-level", "error"]
            self.members.append(Process(name, command, self.folder))
        self.members[-1].wait_until(self.find_leader)

    def find_leader(self):
        for port in self.client:
            reply = answers(f"http://{LOOPBACK}:{port}/v3/maintenance/status", b"{}")
            status = json.loads(reply) if reply else {}
            if status.get("leader") and status["leader"] == status["header"]["member_id"]:
                self.leader = port
                return True
        return False

    def cpu_ticks(self):
        return sum(member.cpu_ticks() for member in self.members)

    def stop(self):
        for member in self.members:
            member.stop()

    def url(self):
        return f"http://{LOOPBACK}:{self.leader}"

    def put(self):
        value = base64.b64encode(VALUE.encode()).decode()
        return http_request("POST", "/v3/kv/put", self.leader, f'{{"key":"{{key64}}","value":"{value}"}}')

    def range(self, serializable):
        option = ',"serializable":true' if serializable else ""
        return http_request("POST", "/v3/kv/range", self.leader, f'{{"key":"{{key64}}"{option}}}')


class Nginx:
    """One worker that returns a constant: what an HTTP server can do at most."""

    def __init__(self, folder):
        self.program = program("nginx", "install nginx-light")
        self.folder = folder / "nginx"
        self.port = free_ports(1)[0]
        self.process = None

    def start(self):
        self.folder.mkdir(parents=True)
        temporary = "".join(f"{kind}_temp_path {self.folder}/{kind};"
                            for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        (self.folder / "nginx.conf").write_text(f"""
            daemon off; worker_processes 1; pid {self.folder}/pid; error_log stderr warn;
            events {{ worker_connections 1024; }}
            http {{
                access_log off; keepalive_requests 1000000000; {temporary}
                server {{ listen {LOOPBACK}:{self.port}; location / {{ return 200 "{VALUE}"; }} }}
            }}""")
        self.process = Process("nginx", [self.program, "-c", str(self.folder / "nginx.conf")], self.folder)
        self.process.wait_until(lambda: answers(self.url()) is not None)

    def cpu_ticks(self):
        # The worker does the work; the master only watches it.
        children = pathlib.Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children").read_text()
        return sum(ticks_of(int(child)) for child in children.split())

    def stop(self):
        if self.process:
            self.process.stop()

    def url(self):
        return f"http://{LOOPBACK}:{self.port}"

    def get(self):
        return http_request("GET", "/{key}", self.port)


class Hello:
    """A constant from Qt HttpServer alone: what a node could do if it did nothing."""

    def __init__(self, bin_folder, folder):
        self.program = program(bin_folder / "http_hello", "build it with ninja http_hello")
        self.folder = folder / "hello"
        self.port = free_ports(1)[0]
        self.process = None

    def start(self):
        self.process = Process("http_hello", [self.program, str(self.port)], self.folder)
        self.process.wait_until(lambda: answers(self.url()) is not None)

    def cpu_ticks(self):
        return self.process.cpu_ticks()

    def stop(self):
        if self.process:
            self.process.stop()

    def url(self):
        return f"http://{LOOPBACK}:{self.port}"

    def get(self):
        return http_request("GET", "/?{key}", self.port)
