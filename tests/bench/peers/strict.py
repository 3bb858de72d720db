# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads on a ring whose keys are all strict."""

import json
import time
from concurrent.futures import ThreadPoolExecutor
from typing import cast

import load
import servers

SWAPPED_KEYS = 5000
CONTENDERS = 16


def compare_and_set(ring: servers.Ring, number: int, seconds: int) -> load.Sample:
    request = servers.http_request("PUT", "/api/v1/kv/{key}", ring.http[0], servers.VALUE, "If-None-Match: *\r\n")
    sample: load.Sample = load.run(ring.url(), request, "swap", f"cas{number:03}", SWAPPED_KEYS, seconds)
    return sample


def leader_of(ring: servers.Ring, key: str) -> int:
    return int(json.loads(ring.ask(ring.http[0], f"/api/v1/placement/{key}"))["preference_list"][0]["node"][1:]) - 1


def count_through(port: int, seconds: int) -> load.Sample:
    request = servers.http_request("POST", "/api/v1/incr/{key}", port, fields="Content-Length: 0\r\n")
    sample: load.Sample = load.run(f"http://{servers.LOOPBACK}:{port}", request, "random", "count-", 1, seconds, connections=1)
    return sample


def lone_client(ring: servers.Ring, _round: int, seconds: int) -> load.Sample:
    """Asks the key's leader, where a client is fastest."""
    return count_through(ring.http[leader_of(ring, "count-000000000")], seconds)


def contend(ring: servers.Ring, seconds: int) -> list[load.Sample]:
    with ThreadPoolExecutor(CONTENDERS) as pool:
        return list(pool.map(lambda client: count_through(ring.http[client % 3], seconds), range(CONTENDERS)))


def contenders(ring: servers.Ring, _round: int, seconds: int) -> load.Sample:
    """The latencies are those of the slowest client."""
    each = contend(ring, seconds)
    return load.Sample(sum(one.per_second for one in each), max(one.p50_ms for one in each),
                       max(one.p99_ms for one in each), sum(one.errors for one in each))


def pause_ms(ring: servers.Ring, key: str) -> float:
    """From the kill of the key's leader until an increment through another node succeeds."""
    leader = leader_of(ring, key)
    nodes = cast(list[servers.Process], ring.nodes)  # all are started
    url = f"http://{servers.LOOPBACK}:{ring.http[leader - 1]}/api/v1/incr/{key}"
    servers.answers(url, b"")
    began = time.monotonic()
    nodes[leader].popen.kill()
    while servers.answers(url, b"") is None and time.monotonic() < began + 10:
        pass
    took = time.monotonic() - began
    nodes[leader].popen.wait()
    ring.start_node(leader)
    nodes[leader].wait_until(ring.all_see_all)
    return took * 1000


def measure_fairness_and_pause(ring: servers.Ring, seconds: int) -> dict[str, float]:
    rates = [one.per_second for one in contend(ring, seconds)]
    return {"fairness": 100 * min(rates) * len(rates) / sum(rates),
            "pause": max(pause_ms(ring, f"pause-{number}") for number in range(5))}
