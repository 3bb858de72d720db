# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses of hashes, sets and pipelines that can cost far more than their neighbours."""

import contextlib
import itertools
import re
import subprocess
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor

import app_load
import clients
import load
import measures
import servers
from parts import NO_FIGURE, Part, Row, Run, quotient_cell, ratio_cell, spaced
from synced_redis import SyncedRedis

LARGE = 10_000
COMMANDS_ON_KEY = 20


def pipeline_order_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    def pipelined(commands: Sequence[clients.Command]) -> measures.Load:
        return clients.repeated(lambda: clients.expect(client.pipeline(commands) == replies(commands), "a pipeline"))

    def replies(commands: Sequence[clients.Command]) -> list[int]:
        return [int(command[0] == "EXPIRE") for command in commands]

    ring = run.ring(stack)
    client = clients.connect(stack, ring)
    writes: list[clients.Command] = [("HSET", f"user:{number}", "seen", number) for number in range(100)]
    expiries: list[clients.Command] = [("EXPIRE", write[1], 3600) for write in writes]
    client.pipeline(writes)
    paired = list(itertools.chain.from_iterable(zip(writes, expiries)))
    series = run.compare("pipeline", (ring, pipelined(paired)), (ring, pipelined(writes + expiries)))
    yield ["ms of a pipeline of HSET and EXPIRE for 100 keys, key after key ÷ grouped", ratio_cell(*series, "p50_ms", 1)]


def pipeline_commit_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    def commits() -> list[int]:
        servers.wait_until_idle(ring)
        return [clients.api(ring, "stats", node=node)["storage"]["commits"] for node in range(len(ring.nodes))]

    ring = run.ring(stack)
    before = commits()
    added = clients.connect(stack, ring).pipeline([("SADD", "tags", number) for number in range(300)])
    clients.expect(set(added) == {1}, "SADD")
    yield ["commits for 300 pipelined SADDs of one key, on the node with the most",
           str(max(new - old for old, new in zip(before, commits())))]


def peer_bytes(ring: servers.Ring) -> int:
    """The bytes that the open connections between the nodes have carried, in both directions."""
    ports = " or ".join(f"sport = :{port}" for port in ring.peer)
    shown = subprocess.run([servers.program("ss", "install iproute2"), "-tinH", ports], capture_output=True, text=True,
                           check=True).stdout
    return sum(map(int, re.findall(r"bytes_(?:acked|received):(\d+)", shown)))


def key_of_each_node(ring: servers.Ring, prefix: str) -> list[str]:
    """For each node in turn, a key whose first primary it is. So the asked node coordinates only the first key."""
    keys: dict[str, str] = {}
    for number in range(1000):
        keys.setdefault(clients.api(ring, f"placement/{prefix}{number}")["preference_list"][0]["node"], f"{prefix}{number}")
        if len(keys) == len(ring.nodes):
            return [keys[node] for node in sorted(keys)]
    raise servers.ServerFailed("a node is the first primary of no key")


def bytes_of_command(ring: servers.Ring, client: clients.RedisClient, commands: Sequence[clients.Command],
                     reply: object) -> float:
    """Sends one command at a time. The average includes what the nodes send each other anyway."""
    servers.wait_until_idle(ring)
    before = peer_bytes(ring)
    for command in commands:
        clients.expect(client.call(*command) == reply, str(command[0]))
    time.sleep(0.2)  # The third replica is not awaited by the quorum.
    return (peer_bytes(ring) - before) / len(commands)


def set_byte_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    def cost(members: int) -> float:
        keys = key_of_each_node(ring, f"set{members}-")
        for key in keys:
            client.call("SADD", key, *(f"user{number}" for number in range(members)))
        adds = [("SADD", key, f"new{number}") for key in keys for number in range(COMMANDS_ON_KEY)]
        return bytes_of_command(ring, client, adds, 1)

    ring = run.ring(stack)
    client = clients.connect(stack, ring)
    yield ["bytes between nodes for a SADD among 10 000 members ÷ among 100", quotient_cell(cost(LARGE), cost(100))]


def write_large_hash(client: clients.RedisClient, key: str) -> None:
    fields = itertools.chain.from_iterable((f"field:{number:09}", "1234567890") for number in range(LARGE))
    clients.expect(client.call("HSET", key, *fields) == LARGE, "HSET")


def hash_byte_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    ring = run.ring(stack)
    client = clients.connect(stack, ring)
    keys = key_of_each_node(ring, "hash")
    for key in keys:
        write_large_hash(client, key)
    reads = [("HGET", key, f"field:{number:09}") for key in keys for number in range(COMMANDS_ON_KEY)]
    yield ["bytes between nodes for an HGET among 10 000 fields", spaced(bytes_of_command(ring, client, reads, b"1234567890"))]


def hash_write_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """Neither side has TLS."""
    ring, redis = run.ring(stack), run.serve(stack, SyncedRedis)
    write_large_hash(clients.connect(stack, ring), "large")
    write_large_hash(stack.enter_context(redis.connect()), "large")
    for connections, title in ((1, "processor µs of an HSET among 10 000 fields ÷ Redis's, one client"),
                               (16, "the same with 16 clients")):
        each = app_load.named("fields", LARGE, connections)
        yield [title, ratio_cell(*run.compare(f"HSET by {connections}", (ring, each), (redis, each)), "cpu_us")]


def neighbour_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """The set's first primary serves both clients, which is the worst case."""
    ring = run.ring(stack)
    busy, other = clients.connect(stack, ring), clients.connect(stack, ring)
    key = key_of_each_node(ring, "crowd")[0]
    for members in clients.chunks(range(99_000), 33_000):
        busy.call("SADD", key, *members)
    other.call("SET", "small", "value")
    servers.wait_until_idle(ring)
    commands = [(verb, key, f"guest{number}") for number in range(50) for verb in ("SADD", "SISMEMBER", "SREM")]
    pipelines = clients.repeated(lambda: clients.expect(set(busy.pipeline(commands)) == {1}, "a pipeline"))
    get = clients.repeated(lambda: clients.expect(other.call("GET", "small") == b"value", "GET"))
    gets: list[load.Sample] = []
    with ThreadPoolExecutor(1) as thread:
        pipelining = thread.submit(pipelines, ring, 0, 3 * run.options.seconds)
        while not gets or not pipelining.done():
            gets.append(get(ring, 0, 0))
    has_failed = any(sample.errors for sample in (*gets, pipelining.result()))
    yield ["the slowest GET beside a client that pipelines commands on a set of 99 000",
           NO_FIGURE if has_failed else f"{spaced(max(sample.p50_ms for sample in gets), 1)} ms"]


PARTS: dict[str, Part] = {
    "pipeline-order": pipeline_order_rows, "pipeline-commits": pipeline_commit_rows, "set-bytes": set_byte_rows,
    "hash-writes": hash_write_rows, "hash-bytes": hash_byte_rows, "neighbour": neighbour_rows}
