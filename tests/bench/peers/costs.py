# SPDX-License-Identifier: GPL-3.0-or-later
"""Pairs of requests that should cost about the same, although one has a larger value, key space or cluster."""

import contextlib
import itertools
import os
import random
import time
from collections.abc import Callable, Iterator, Sequence
from typing import Any

import clients
import cliffs_of_storage
import load
import measures
import ranges
import servers
from parts import Part, Row, Run, Side, quotient_cell, ratio_cell, spaced

RENEWED_KEYS = 500
QUIET_BYTES = 4096  # Idle nodes still write a little, to wake their threads.
LARGE, SMALL = 10_000, 100
COLLECTIONS = 30
ADDS_TO_SET = 20
FRESH_PUTS = measures.over_http(servers.Ring.put, "fresh")


def written_at_rest(ring: Any) -> int:
    """Waits until the folds are over. Returns the bytes that the nodes have passed to write calls since their start."""
    before = -QUIET_BYTES
    for _ in range(20):
        written = sum(int(node.io_count("wchar")) for node in ring.nodes)
        if written - before < QUIET_BYTES:
            return written
        before = written
        time.sleep(2)
    raise servers.ServerFailed("the nodes do not stop writing")


def expire_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """Each size has its own nodes, and its values are random."""
    def cost(size: int) -> float:
        ring = run.ring(stack)
        client = clients.connect(stack, ring)
        keys = [f"login:{number}" for number in range(RENEWED_KEYS)]
        client.fill(("SET", key, os.urandom(size), "EX", 600) for key in keys)
        before = written_at_rest(ring)
        for chunk in clients.chunks(keys, 50):
            clients.expect(set(client.pipeline([("EXPIRE", key, 86_400) for key in chunk])) == {1}, "EXPIRE")
        written = written_at_rest(ring) - before
        clients.expect(client.call("TTL", keys[-1]) > 600, "TTL")
        return written / len(keys)

    yield ["bytes written for an EXPIRE of 20 KB ÷ of 100 bytes, with the fold", quotient_cell(cost(20_000), cost(100))]


def collections(size: int) -> list[str]:
    return [f"among{size}:{number}" for number in range(COLLECTIONS)]


def field_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """One command runs at a time, so none shares its work with another. Each field holds a number of ten digits."""
    def digits() -> int:
        return random.randrange(10**9, 2 * 10**9)

    def side(size: int, verb: str, arguments: Callable[[], Sequence[int]], is_right: Callable[[Any], bool]) -> Side:
        keys = itertools.cycle(collections(size))
        return ring, clients.repeated(lambda: clients.expect(
            is_right(client.call(verb, next(keys), f"field:{random.randrange(size)}", *arguments())), verb))

    ring = run.ring(stack)
    client = clients.connect(stack, ring)
    for size in (LARGE, SMALL):
        for key in collections(size):
            fields: list[str | int] = [word for number in range(size) for word in (f"field:{number}", str(digits()))]
            clients.expect(client.call("HSET", key, *fields) == size, "HSET")
    verbs: dict[str, tuple[Callable[[], Sequence[int]], Callable[[Any], bool]]] = {
        "HGET": (lambda: [], lambda reply: len(reply or b"") == 10),
        "HSET": (lambda: [digits()], lambda reply: bool(reply == 0)),
        "HINCRBY": (lambda: [1], lambda reply: int(reply) > 10**9)}
    for verb, how in verbs.items():
        yield [f"processor µs of an {verb} among 10 000 fields ÷ among 100",
               ratio_cell(*run.compare(verb, side(LARGE, verb, *how), side(SMALL, verb, *how)), "cpu_us")]


def member_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """A round adds a fixed number of members, and removes them after its measurement, so the small sets stay small."""
    def side(size: int) -> Side:
        def one_round(_ring: servers.Ring, number: int, _seconds: int) -> load.Sample:
            guests = [f"guest:{number}:{guest}" for guest in range(ADDS_TO_SET)]
            ticks = ring.cpu_ticks()
            adds = [("SADD", key, guest) for guest in guests for key in keys]
            sample = clients.repeated(lambda: clients.expect({client.call(*add) for add in adds} == {1}, "SADD"),
                                      len(adds))(ring, number, 0)
            servers.wait_until_idle(ring)
            sample.cpu_us = (ring.cpu_ticks() - ticks) * 10_000 / len(adds)
            client.fill(("SREM", key, *guests) for key in keys)
            return sample

        keys = collections(size)
        for key in keys:
            clients.expect(client.call("SADD", key, *(f"member:{number}" for number in range(size))) == size, "SADD")
        return ring, one_round

    ring = run.ring(stack)
    client = clients.connect(stack, ring)
    yield ["processor µs of a SADD of a new member among 10 000 ÷ among 100",
           ratio_cell(*run.compare("SADD", side(LARGE), side(SMALL)), "cpu_us")]


def overwrite_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    series = run.compare("overwrite", cliffs_of_storage.overwrites(run.ring(stack)), (run.ring(stack), FRESH_PUTS))
    yield ["processor µs of an overwrite of an existing key ÷ of a PUT of a new one", ratio_cell(*series, "cpu_us")]


def five_node_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    five, three = (run.filled(stack, 1, ranges.OTHER_KEYS, size) for size in (5, 3))
    yield ["processor µs of a PUT with N=3, on five nodes ÷ on three",
           ratio_cell(*run.compare("PUT", (five, FRESH_PUTS), (three, FRESH_PUTS)), "cpu_us")]


def growth_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """The title has the keys before the first round. The rounds add theirs on both sides."""
    count = 3 * run.options.keys
    many, few = (run.filled(stack, keys, ranges.OTHER_KEYS) for keys in (count, max(1, count // 10)))
    many.fill_page_cache()
    few.fill_page_cache()
    yield [f"processor µs of a PUT of a new key among {spaced(many.keys)} ÷ among {spaced(few.keys)}",
           ratio_cell(*run.compare("PUT", (many, FRESH_PUTS), (few, FRESH_PUTS)), "cpu_us")]


PARTS: dict[str, Part] = {"expire-bytes": expire_rows, "fields": field_rows, "members": member_rows,
                          "overwrite": overwrite_rows, "five-nodes": five_node_rows, "put-growth": growth_rows}
