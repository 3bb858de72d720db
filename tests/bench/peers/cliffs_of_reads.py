# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads that can cost far more than their neighbours: among many keys, behind dead keys, by SCAN, and as JSON."""

import contextlib
import functools
import time
import urllib.parse
from collections.abc import Iterator

import app_load
import clients
import documents
import etcd_grpc
import load
import ranges
import servers
from parts import Part, Row, Run, Side, ratio_cell, spaced

DEAD_KEYS = 30_000
SCANNED_KEYS = 200_000
MATCHES = 100


def large_get_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """The nodes first read each key once, up to a million, so their caches are in a steady state."""
    def ours(ring: servers.Ring, _round: int, seconds: int) -> load.Sample:
        return load.run(ring.url(), ring.get(2), "random", load.FILLED, keys, seconds)

    def theirs(etcd: servers.Etcd, _round: int, seconds: int) -> load.Sample:
        return etcd_grpc.run(etcd, "random", load.FILLED, keys, seconds)

    keys = run.options.keys
    ring = run.serve(stack, lambda folder: ranges.FilledRing(run.options.bin, folder, keys, index=None))
    etcd = run.serve(stack, servers.Etcd)
    app_load.fill_etcd(etcd, (f"{load.filled_key(number)}\t{servers.VALUE}" for number in range(keys)))
    ring.fill_page_cache()
    load.fill(ring.url(), ring.get(2), load.FILLED, min(keys, 1_000_000))
    yield [f"random GET among {spaced(keys)} keys ÷ etcd's", ratio_cell(*run.compare("GET", (ring, ours), (etcd, theirs)))]


def read_head(ring: servers.Ring) -> None:
    """Follows the cursor over empty pages."""
    end = time.monotonic() + clients.TIMEOUT_S
    cursor = ""
    while not (page := clients.api(ring, f"range?prefix=jobs/&limit=1{cursor}"))["items"]:
        clients.expect(page["next_cursor"] is not None and time.monotonic() < end, "a range")
        cursor = "&cursor=" + urllib.parse.quote(page["next_cursor"], safe="")
    clients.expect(page["items"][0]["key"] == "jobs/last", "a range")


def queue_behind_dead_keys(run: Run, stack: contextlib.ExitStack, *, is_expired: bool, is_node_down: bool) -> Side:
    """The node goes down before the keys are written."""
    def sees_it_down(node: int) -> bool:
        return not all(member["reachable"] for member in clients.api(ring, "members", node=node)["members"])

    ring = run.ring(stack, ["--index", "jobs/"])
    if is_node_down:
        ring.nodes.pop().stop()
        ring.nodes[-1].wait_until(lambda: sees_it_down(0) and sees_it_down(1), seconds=60)
    keys = [f"jobs/{number:06}" for number in range(DEAD_KEYS)]
    clients.batch(ring, "put", ["jobs/last"], value="job")
    if is_expired:
        clients.batch(ring, "put", keys, value="job", ttl_s=1)
        time.sleep(1)
    else:
        clients.batch(ring, "put", keys, value="job")
        clients.batch(ring, "delete", keys)
    return ring, clients.repeated(lambda: read_head(ring))


def head_rows(run: Run, stack: contextlib.ExitStack, *, is_expired: bool) -> Iterator[Row]:
    down = queue_behind_dead_keys(run, stack, is_expired=is_expired, is_node_down=True)
    whole = queue_behind_dead_keys(run, stack, is_expired=is_expired, is_node_down=False)
    yield [f"ms for a queue's head behind 30 000 {'expired' if is_expired else 'deleted'} keys, one node down ÷ all up",
           ratio_cell(*run.compare("head", down, whole), "p50_ms", 2)]


def scan_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """SCAN has no COUNT, as in the iterators of most libraries."""
    def scan() -> None:
        end = time.monotonic() + clients.TIMEOUT_S
        cursor, found = client.call("SCAN", 0, "MATCH", "cart:*")
        while cursor != b"0" and time.monotonic() < end:
            cursor, more = client.call("SCAN", cursor, "MATCH", "cart:*")
            found += more
        clients.expect(cursor == b"0" and set(found) == carts, "SCAN")

    count = min(run.options.keys, SCANNED_KEYS)
    ring = run.serve(stack, lambda folder: ranges.FilledRing(run.options.bin, folder, count - MATCHES, "cart:", size=1))
    client = clients.connect(stack, ring)
    carts = {b"cart:%d" % number for number in range(MATCHES)}
    client.fill(("SET", cart, servers.VALUE) for cart in carts)
    keys = clients.repeated(lambda: clients.expect(set(client.call("KEYS", "cart:*")) == carts, "KEYS"))
    yield [f"ms of a whole SCAN MATCH for {MATCHES} indexed keys among {spaced(count)} ÷ of KEYS, one node",
           ratio_cell(*run.compare("SCAN", (ring, clients.repeated(scan)), (ring, keys)), "p50_ms", 2)]


def json_get_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    def by_route(route: str) -> Side:
        request = servers.http_request("GET", f"/api/v1/{route}/{{key}}", ring.http[0])
        return ring, lambda _ring, _round, seconds: load.run(ring.url(), request, "random", load.FILLED, len(keys), seconds, 16)

    ring = run.ring(stack)
    orders = documents.Orders(seed=1)
    listed: list[str] = []
    while sum(map(len, listed)) < 100_000:
        listed.append(documents.compact(orders.order()))
    value = f"[{','.join(listed)}]"
    keys = [load.filled_key(number) for number in range(20)]
    for key in keys:
        clients.batch(ring, "put", [key], value=value, content_type="application/json")
    clients.expect(clients.api(ring, f"kv/{keys[0]}")["siblings"][0]["value"] == value, "a GET by /kv")
    clients.expect(ring.ask(ring.http[0], f"/api/v1/raw/{keys[0]}") == value.encode(), "a GET by /raw")
    yield ["processor µs of a GET of 100 KB of JSON, by `/kv` ÷ by `/raw`",
           ratio_cell(*run.compare("GET", by_route("kv"), by_route("raw")), "cpu_us")]


PARTS: dict[str, Part] = {
    "large-get": large_get_rows, "deleted-head": functools.partial(head_rows, is_expired=False),
    "expired-head": functools.partial(head_rows, is_expired=True), "scan": scan_rows, "json-get": json_get_rows}
