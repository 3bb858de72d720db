# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients for the loads that need no speed: blocking, and limited in time."""

import contextlib
import json
import socket
import ssl
import time
import urllib.request
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import islice
from typing import Any, TypeVar

import load
import measures
import servers

TIMEOUT_S = 30
Command = Sequence[str | bytes | int]
Item = TypeVar("Item")


class WrongAnswer(servers.ServerFailed):
    """A server has answered with an error, or with something else than was written."""


def expect(is_right: bool, what: str) -> None:
    if not is_right:
        raise WrongAnswer(f"wrong answer to {what}")


def chunks(items: Iterable[Item], size: int) -> Iterator[list[Item]]:
    rest = iter(items)
    while chunk := list(islice(rest, size)):
        yield chunk


class RedisClient:
    """One connection to a node or to Redis. With an authority it uses TLS, and with a secret it signs in."""

    def __init__(self, port: int, authority: str = "", secret: str = "") -> None:
        self.socket = socket.create_connection((servers.LOOPBACK, port), timeout=TIMEOUT_S)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if authority:
            self.socket = ssl.create_default_context(cafile=authority).wrap_socket(self.socket, server_hostname=servers.LOOPBACK)
        self.replies = self.socket.makefile("rb")
        if secret:
            self.call("AUTH", secret)

    def close(self) -> None:
        self.replies.close()
        self.socket.close()

    def call(self, *command: str | bytes | int) -> Any:
        return self.pipeline([command])[0]

    def pipeline(self, commands: Sequence[Command]) -> list[Any]:
        self.send(commands)
        return [self.read() for _ in commands]

    def send(self, commands: Sequence[Command]) -> None:
        parts = []
        for command in commands:
            parts.append(b"*%d\r\n" % len(command))
            for word in command:
                encoded = word if isinstance(word, bytes) else str(word).encode()
                parts.append(b"$%d\r\n%b\r\n" % (len(encoded), encoded))
        self.socket.sendall(b"".join(parts))

    def read(self) -> Any:
        line = self.replies.readline()
        kind, rest = line[:1], line[1:-2]
        if kind == b"+":
            return rest
        if kind == b":":
            return int(rest)
        if kind == b"$":
            return self.replies.read(int(rest) + 2)[:-2] if int(rest) >= 0 else None
        if kind == b"*":
            return [self.read() for _ in range(int(rest))]
        raise WrongAnswer(f"a Redis port has answered {line!r}")

    def fill(self, commands: Iterable[Command]) -> None:
        """Sends each pipeline before it reads the replies to the previous one, so the server never waits."""
        unread = 0
        for chunk in chunks(commands, 1000):
            self.send(chunk)
            for _ in range(unread):
                self.read()
            unread = len(chunk)
        for _ in range(unread):
            self.read()


def connect(stack: contextlib.ExitStack, ring: servers.Ring) -> RedisClient:
    return stack.enter_context(contextlib.closing(RedisClient(ring.resp_port())))


def api(ring: servers.Ring, path: str, body: Any = None, node: int = 0) -> Any:
    """Sends a GET, or a POST if there is a body, to a ring without TLS."""
    url = f"http://{servers.LOOPBACK}:{ring.http[node]}/api/v1/{path}"
    try:
        with urllib.request.urlopen(url, json.dumps(body).encode() if body else None, timeout=TIMEOUT_S) as reply:
            return json.load(reply)
    except OSError as problem:
        raise WrongAnswer(f"{url} has failed: {problem}") from problem


def batch(ring: servers.Ring, op: str, keys: Iterable[str], node: int = 0, **fields: str | int) -> None:
    """Overwrites or deletes the keys. fields: those of each entry, such as its value."""
    for chunk in chunks(keys, 500):
        entries = [{"op": op, "key": key, "overwrite": True, **fields} for key in chunk]
        results = api(ring, "batch?timeout_ms=19000", {"entries": entries}, node)["results"]
        expect(all(result["status"] == 200 for result in results), f"a batch that begins with {chunk[0]}")


def repeated(action: Callable[[], object], requests: int = 1) -> measures.Load:
    """A load that repeats an action of so many requests, at least once. The first failure ends it as an error."""
    def run(_server: Any, _round: int, seconds: int) -> load.Sample:
        took_ms: list[float] = []
        errors = 0
        end = time.monotonic() + seconds
        while not took_ms or (time.monotonic() < end and not errors):
            began = time.monotonic()
            try:
                action()
            except (WrongAnswer, OSError):
                errors += 1
            took_ms.append((time.monotonic() - began) * 1000)
        took_ms.sort()
        count = len(took_ms)
        return load.Sample(per_second=count * requests * 1000 / sum(took_ms), p50_ms=took_ms[count // 2],
                           p99_ms=took_ms[count * 99 // 100], errors=errors, requests=count * requests)
    return run
