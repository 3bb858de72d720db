# SPDX-License-Identifier: GPL-3.0-or-later
"""The loads that are repeated in rounds."""

import dataclasses
from collections.abc import Callable
from typing import Any

import etcd_grpc
import load
import mixes
import resp
import strict

KEYS = 100_000

Load = Callable[[Any, int, int], load.Sample]  # gets a server, the number of the round, and seconds


@dataclasses.dataclass
class Measure:
    name: str
    title: str
    server: str
    run: Load


def over_http(template: Callable[[Any], Any], mode: str, clients: int = load.CONNECTIONS) -> Load:
    """What is asked of a server, and of which keys; see load.lua."""
    def run(server: Any, _round: int, seconds: int) -> load.Sample:
        sample: load.Sample = load.run(server.url(), template(server), mode, load.tag_for(mode), KEYS, seconds, clients)
        return sample
    return run


def over_grpc(mode: str, clients: int = load.CONNECTIONS, keys: int = KEYS) -> Load:
    return lambda etcd, _, seconds: etcd_grpc.run(etcd, mode, load.tag_for(mode), keys, seconds, clients)


def pipelined(command: str) -> Load:
    def run(server: Any, _round: int, seconds: int) -> load.Sample:
        sample: load.Sample = resp.run(server.resp_port(), command, KEYS, seconds)
        return sample
    return run


def in_turns(last: str, overwrites: bool = False) -> Load:
    """Each round writes new keys, or else those of the first round again."""
    def run(server: Any, number: int, seconds: int) -> load.Sample:
        sample: load.Sample = resp.run_with_wait(server.resp_port(), seconds, "same" if overwrites else f"{number:04}", last)
        return sample
    return run


# In the order of a round: the less time lies between two that are compared, the better.
MEASURES = [
    Measure("put6", "six nodes: PUT, W=2, fsync", "ring6", over_http(lambda ring: ring.put(), "fresh")),
    Measure("put", "ringnode PUT, W=2, fsync", "ring", over_http(lambda ring: ring.put(), "fresh")),
    Measure("grpc-put", "etcd put, gRPC", "etcd", over_grpc("fresh")),
    Measure("etcd-put", "etcd put", "etcd", over_http(lambda etcd: etcd.put(), "fresh")),
    Measure("relaxed-put", "ringnode PUT, W=2, no sync", "relaxed", over_http(lambda ring: ring.put(), "fresh")),
    Measure("garage-put", "Garage K2V insert, no sync", "garage", over_http(lambda nodes: nodes.put(), "fresh")),
    Measure("get2", "ringnode GET, R=2", "ring", over_http(lambda ring: ring.get(2), "random")),
    Measure("grpc-range", "etcd range, linearizable, gRPC", "etcd", over_grpc("random")),
    Measure("etcd-range", "etcd range, linearizable", "etcd",
            over_http(lambda etcd: etcd.range(False), "random")),
    Measure("etcd-serial", "etcd range, serializable", "etcd",
            over_http(lambda etcd: etcd.range(True), "random")),
    Measure("get1", "ringnode GET, R=1, held locally", "ring", over_http(lambda ring: ring.get(1), "random")),
    Measure("web", "ringnode, a file through Qt HttpServer", "ring", over_http(lambda ring: ring.web_file(), "random")),
    Measure("hello", "Qt HttpServer, constant", "hello", over_http(lambda hello: hello.get(), "random")),
    Measure("nginx", "nginx, constant", "nginx", over_http(lambda nginx: nginx.get(), "random")),
    Measure("tls-put", "TLS and a token: PUT, W=2, fsync", "closed", over_http(lambda ring: ring.put(), "fresh")),
    Measure("tls-get", "TLS and a token: GET, R=2", "closed", over_http(lambda ring: ring.get(2), "random")),
    Measure("get6", "six nodes: GET, R=2", "ring6", over_http(lambda ring: ring.get(2), "random")),
    Measure("resp-set", "ringnode SET, W=2, fsync, 16 at a time", "ring1", pipelined("set")),
    Measure("redis-wait", "Redis SET, fsync, WAIT 1, 16 at a time", "redis-durable", in_turns(resp.WAIT)),
    Measure("resp-turns", "ringnode SET, W=2, fsync, with the same client and keys", "turns", in_turns("PING")),
    Measure("redis-again", "Redis SET, fsync, WAIT 1, overwrites", "redis-again", in_turns(resp.WAIT, overwrites=True)),
    Measure("resp-again", "ringnode SET, W=2, fsync, the same overwrites", "again", in_turns("PING", overwrites=True)),
    Measure("resp-get", "ringnode GET, R=1, held locally, 16 at a time", "ring1", pipelined("get")),
    Measure("redis-set", "Redis SET, in memory alone, 16 at a time", "redis", pipelined("set")),
    Measure("redis-get", "Redis GET, 16 at a time", "redis", pipelined("get")),
    Measure("cas", "strict compare-and-set, many keys", "strict", strict.compare_and_set),
    Measure("grpc-txn", "etcd transaction, gRPC", "etcd", over_grpc("swap", keys=strict.SWAPPED_KEYS)),
    Measure("strict-get", "strict GET", "strict", over_http(lambda ring: ring.get(2), "random")),
    Measure("incr1", "strict increments of one key, one client", "strict", strict.lone_client),
    Measure("incr16", "strict increments of one key, 16 clients", "strict", strict.contenders),
    *(Measure(name, title, "mixed", mixes.through_ringctl(options)) for name, title, options in mixes.MIXES),
    Measure("history", "overwrites of 256 keys with --history 16", "history",
            mixes.through_ringctl("--read-ratio 0 --keys 256")),
    Measure("outage", "YCSB A while one node is down", "outage", mixes.through_ringctl("--mix A")),
]
