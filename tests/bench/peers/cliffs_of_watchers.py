# SPDX-License-Identifier: GPL-3.0-or-later
"""What streams of changes cost a write, and how many of them a node serves."""

import contextlib
import resource
import socket
import time
from collections.abc import Iterator

import clients
import measures
import servers
from parts import Part, Row, Run, ratio_cell, spaced

LOG_OPTIONS = ["--change-log", "64M"]
BYSTANDERS = 250
MOST_WATCHERS = 20_000
SPARE_DESCRIPTORS = 100


def watch(stack: contextlib.ExitStack, ring: servers.Ring, count: int) -> list[socket.socket]:
    """Opens a stream for each of room0/, room1/ and so on at the first node, until it refuses one or the time is over."""
    streams: list[socket.socket] = []
    end = time.monotonic() + clients.TIMEOUT_S
    with contextlib.suppress(OSError):
        while len(streams) < count and time.monotonic() < end:
            stream = stack.enter_context(socket.create_connection((servers.LOOPBACK, ring.http[0]), timeout=5))
            target = f"/api/v1/changes?stream=1&since=now&prefix=room{len(streams)}/"
            stream.sendall(servers.http_request("GET", target, ring.http[0]).encode())
            if not stream.recv(4096).startswith(b"HTTP/1.1 200"):
                break
            streams.append(stream)
    return streams


def receives(stream: socket.socket, text: str, end: float) -> bool:
    """After the time `end`, only what has already arrived counts."""
    received = b""
    with contextlib.suppress(OSError):
        while text.encode() not in received:
            stream.settimeout(max(0, end - time.monotonic()))
            more = stream.recv(65536)
            if not more:
                break
            received += more
    return text.encode() in received


def served(ring: servers.Ring, streams: list[socket.socket]) -> int:
    """Writes a key for each stream, and counts the streams that get their change. Another node takes the writes, because
    the streams may have used up the first node's connections."""
    keys = [f"room{number}/message" for number in range(len(streams))]
    clients.batch(ring, "put", keys, node=1, value="hello")
    end = time.monotonic() + clients.TIMEOUT_S
    return sum(receives(stream, f'"{key}"', end) for stream, key in zip(streams, keys))


def bystander_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    watched, alone = run.ring(stack, LOG_OPTIONS), run.ring(stack, LOG_OPTIONS)
    streams = watch(stack, watched, BYSTANDERS)
    puts = measures.over_http(servers.Ring.put, "fresh")
    series = run.compare("PUT", (watched, puts), (alone, puts))
    clients.expect(served(watched, streams) == BYSTANDERS, "a watcher after the load")
    yield [f"processor µs of a PUT beside {BYSTANDERS} watchers of other prefixes ÷ beside none", ratio_cell(*series, "cpu_us")]


def watcher_count_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (limits[1], limits[1]))  # The nodes inherit it.
    stack.callback(resource.setrlimit, resource.RLIMIT_NOFILE, limits)
    tried = min(MOST_WATCHERS, limits[1] - SPARE_DESCRIPTORS)
    ring = run.ring(stack, LOG_OPTIONS)
    streams = watch(stack, ring, tried)
    yield [f"watchers of one node that get their change, of {spaced(tried)} tried",
           f"{spaced(served(ring, streams))}; it took {spaced(len(streams))}"]


PARTS: dict[str, Part] = {"bystanders": bystander_rows, "watchers": watcher_count_rows}
