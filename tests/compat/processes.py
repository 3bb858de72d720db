# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the programs of any release in a temporary folder, and talks to their nodes."""

import functools
import http.client
import json
import os
import random
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.parse
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Self

Json = Any
PORTS = range(26000, 27000)  # below the ports of outgoing connections
WAIT_SECONDS = 120  # the one deadline of all waits; only a test that fails waits this long


class Failure(AssertionError):
    pass


def wait_for(what: str, condition: Callable[[], object], seconds: float = WAIT_SECONDS) -> None:
    """A node that does not answer counts as "not yet"."""
    deadline = time.monotonic() + seconds
    problem: object = "the condition is false"
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except (OSError, http.client.HTTPException, Refused) as error:
            problem = error
        time.sleep(0.05)
    raise Failure(f"waited {seconds:.0f} s in vain until {what}: {problem}")


@functools.cache
def test_seed() -> int:
    """1, unless RINGMASTER_SEED is another number or "random". The first call prints the seed."""
    wish = os.environ.get("RINGMASTER_SEED", "1")
    seed = random.randrange(2**32) if wish == "random" else int(wish)
    print(f"RINGMASTER_SEED={seed}", file=sys.stderr)
    return seed


def quoted(key: bytes) -> str:
    return urllib.parse.quote(key, safe="")


class Refused(Failure):
    """A node has answered with an error."""


@dataclass
class Answer:
    status: int
    headers: http.client.HTTPMessage
    body: bytes

    @property
    def json(self) -> Json:
        return json.loads(self.body)


class Sandbox(ExitStack):
    """A folder and a loopback address of its own. On exit it ends its processes, and after a failure prints their logs.

    Stored node folders name the addresses that their members once had. With a random address for each sandbox, a node
    that calls these reaches no other test."""

    def __init__(self, programs: Path) -> None:
        super().__init__()
        self.programs = programs.resolve()
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory(prefix="ringmaster-compat-")))
        self.host = "127." + ".".join(str(random.randint(1, 254)) for _ in range(3))
        self.environment = {name: value for name, value in os.environ.items()
                            if not name.startswith(("RINGCTL_", "RINGNODE_", "XDG_"))}
        self.environment |= {"HOME": str(self.folder), "RINGCTL_URL": f"http://{self.host}:{PORTS.stop}"}
        self.ports = iter(random.sample(PORTS, len(PORTS)))
        self.pki: Path | None = None
        self.nodes: list[Node] = []
        self.push(self.print_logs_after_failure)

    def __enter__(self) -> Self:
        signal.signal(signal.SIGTERM, signal.default_int_handler)
        return self

    def print_logs(self) -> None:
        for log in sorted(self.folder.glob("*.log")):
            print(f"--- {log.name}", *log.read_text(errors="replace").splitlines()[-25:], sep="\n", file=sys.stderr)

    def print_logs_after_failure(self, kind: object, *_: object) -> None:
        if kind:
            self.print_logs()

    def free_port(self, host: str = "") -> int:
        for port in self.ports:
            with socket.socket() as probe:
                try:
                    probe.bind((host or self.host, port))
                    return port
                except OSError:
                    continue
        raise Failure("no port is free")

    def free_address(self) -> str:
        return f"{self.host}:{self.free_port()}"

    def use_tls(self) -> None:
        """Nodes that are made from now on are closed, and clients act as root. No stored file has a key that could expire."""
        self.pki = self.folder / "pki"
        self.ctl("pki", "init", self.pki)
        self.environment |= {"RINGCTL_CA": f"{self.pki}/ca.crt", "RINGCTL_CERT": f"{self.pki}/root.crt"}

    def spawn(self, command: Sequence[object], output: Path) -> subprocess.Popen[bytes]:
        with output.open("ab") as file:
            process = subprocess.Popen(list(map(str, command)), env=self.environment, cwd=self.folder,
                                       stdin=subprocess.DEVNULL, stdout=file, stderr=file)
        self.callback(process.wait)
        self.callback(process.kill)
        return process

    def run(self, program: str, *arguments: object, stdin: str = "",
            environment: dict[str, str] | None = None) -> subprocess.CompletedProcess[str]:
        return subprocess.run([str(self.programs / program), *map(str, arguments)], input=stdin, capture_output=True,
                              text=True, errors="replace", env=self.environment | (environment or {}), cwd=self.folder,
                              timeout=3 * WAIT_SECONDS)

    def ctl(self, *arguments: object) -> str:
        """Runs ringctl, which must succeed. Returns its standard output."""
        done = self.run("ringctl", *arguments)
        if done.returncode != 0:
            raise Failure(f"ringctl {' '.join(map(str, arguments))}: exit code {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout


class Node:
    """A ringnode with the data folder `name` in the sandbox. It keeps its addresses over restarts."""

    def __init__(self, sandbox: Sandbox, name: str, options: Sequence[object] = ()) -> None:
        self.sandbox, self.name, self.options = sandbox, name, list(options)
        self.program = sandbox.programs / "ringnode"
        self.data = sandbox.folder / name
        self.log = sandbox.folder / f"{name}.log"
        self.http, self.peer = sandbox.free_address(), sandbox.free_address()
        self.process: subprocess.Popen[bytes] | None = None
        self.as_root = self.as_stranger = None
        sandbox.nodes.append(self)
        if pki := sandbox.pki:
            sandbox.ctl("pki", "issue", pki, "--node", name, "--host", sandbox.host)
            self.options += ["--tls-cert", pki / f"{name}.crt", "--tls-key", pki / f"{name}.key", "--tls-ca", pki / "ca.crt"]
            self.as_root, self.as_stranger = (ssl.create_default_context(cafile=pki / "ca.crt") for _ in range(2))
            self.as_root.load_cert_chain(pki / "root.crt", pki / "root.key")

    @property
    def url(self) -> str:
        return f"{'https' if self.as_root else 'http'}://{self.http}"

    def arguments(self, join: Sequence["Node"] = ()) -> list[object]:
        seeds = ",".join(node.peer for node in join if node is not self)
        return ["--name", self.name, "--data", self.data, "--http", self.http, "--peer", self.peer, *self.options,
                *(["--join", seeds] if seeds else [])]

    def start(self, join: Sequence["Node"] = ()) -> None:
        self.process = self.sandbox.spawn([self.program, *self.arguments(join)], self.log)

    def stop(self, how: signal.Signals = signal.SIGTERM) -> None:
        """Returns when the other nodes have noticed."""
        self.end(how)
        self.await_missed_by(self.sandbox.nodes)

    def end(self, how: signal.Signals) -> None:
        """Returns as soon as the process has ended, for a test of what happens before the other nodes notice."""
        assert self.process
        self.process.send_signal(how)
        code = self.process.wait(WAIT_SECONDS)
        if code != (0 if how == signal.SIGTERM else -how):
            raise Failure(f"{self.name} ended with {code} after {how.name}")

    def freeze(self) -> None:
        """Returns when the other nodes have noticed."""
        assert self.process
        self.process.send_signal(signal.SIGSTOP)
        self.await_missed_by(self.sandbox.nodes)

    def cut(self, others: Sequence["Node"]) -> None:
        """Ends the node's earlier faults, and cuts its links to the others. Returns when both sides have noticed."""
        self.api("faults", "POST", {"clear": True, "links": [{"peer": other.name, "cut": "both"} for other in others]})
        self.await_missed_by(others)
        for other in others:
            other.await_missed_by([self])

    def await_missed_by(self, observers: Sequence["Node"]) -> None:
        def is_reached_by(observer: Node) -> bool:
            try:
                return observer is not self and observer.is_awake() and any(
                    each["reachable"] and each["peer"] == self.peer for each in observer.api("members")["members"])
            except (OSError, http.client.HTTPException, Failure):  # a node that does not serve passes no request on
                return False

        wait_for(f"the others miss {self.name}", lambda: not any(map(is_reached_by, observers)))

    def is_awake(self) -> bool:
        """False if the process has ended or is frozen."""
        return (self.process is not None and self.process.poll() is None
                and "(stopped)" not in Path(f"/proc/{self.process.pid}/status").read_text())

    def call(self, method: str, path: str, body: Json = None, headers: dict[str, str] | None = None) -> Answer:
        """`body` is bytes, or a value to send as JSON. A request with Authorization shows no certificate."""
        if self.process and self.process.poll() is not None:
            raise Failure(f"{self.name} has ended with {self.process.returncode}")
        headers = headers or {}
        if body is not None and not isinstance(body, bytes):
            body, headers = json.dumps(body).encode(), {"Content-Type": "application/json", **headers}
        tls = self.as_stranger if "Authorization" in headers else self.as_root
        link = (http.client.HTTPSConnection(self.http, timeout=WAIT_SECONDS, context=tls) if tls
                else http.client.HTTPConnection(self.http, timeout=WAIT_SECONDS))
        try:
            link.request(method, path, body, headers)
            answer = link.getresponse()
            return Answer(answer.status, answer.headers, answer.read())
        finally:
            link.close()

    def api(self, path: str, method: str = "GET", body: Json = None, headers: dict[str, str] | None = None) -> Json:
        """A request to the native API, which must succeed."""
        answer = self.call(method, f"/api/v1/{path}", body, headers)
        if answer.status != 200:
            raise Refused(f"{self.name}: {method} {path}: {answer.status} {answer.body[:500]!r}")
        return answer.json

    def read(self, key: bytes, query: str = "") -> Json:
        """Returns the answer to a read; an absent key has no siblings."""
        answer = self.call("GET", f"/api/v1/kv/{quoted(key)}{query}")
        if answer.status not in (200, 404):
            raise Refused(f"{self.name}: reading {key!r}: {answer.status} {answer.body[:500]!r}")
        return {"siblings": [], **answer.json}

    def write(self, key: bytes, value: bytes | None, context: str = "", query: str = "") -> Json:
        """The value None deletes."""
        return self.api(f"kv/{quoted(key)}{query}", "DELETE" if value is None else "PUT", value,
                        {"X-Ring-Context": context} if context else {})

    def range(self, prefix: bytes = b"", query: str = "") -> list[Json]:
        """Returns the items of all pages."""
        path = f"range?limit=1000&prefix={quoted(prefix)}{query}"
        pages = [self.api(path)]
        while cursor := pages[-1]["next_cursor"]:
            pages.append(self.api(f"{path}&cursor={cursor}"))
        return [item for page in pages for item in page["items"]]

    def reaches(self) -> set[str]:
        return {each["name"] for each in self.api("members")["members"] if each["reachable"] and each["state"] == "READY"}


def settle(nodes: Sequence[Node]) -> None:
    """Waits until the nodes serve, reach each other and nobody else, and see one ring that does not change."""
    names = {node.name for node in nodes}
    wait_for(f"{', '.join(sorted(names))} serve together", lambda: all(
        node.call("GET", "/health").status == 200 and node.reaches() == names and not node.api("cluster/progress")["changing"]
        for node in nodes) and len({node.api("ring")["digest"] for node in nodes}) == 1)


def found(nodes: Sequence[Node]) -> None:
    for count, node in enumerate(nodes, 1):
        node.start(nodes[:count])
        settle(nodes[:count])
