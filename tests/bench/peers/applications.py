# SPDX-License-Identifier: GPL-3.0-or-later
"""Four applications on three nodes with TLS and a user, each beside a peer.

Both sides hold the same data, and ../app_load sends them the same requests. Redis has TLS, a password and two synced
replicas, and each round trip waits for one replica. etcd runs without TLS and without a user, and is asked at its leader,
which only favours etcd. Its reads are linearizable, which a quorum read is not. Logins and profiles also run on Kvrocks, which
keeps its data on the disk as the nodes do; see synced_kvrocks.py.
"""

import base64
import contextlib
import dataclasses
import json
import random
import shutil
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import app_load
import clients
import documents
import harness
import load
import measures
import ratios
import servers
from parts import NO_FIGURE, Part, Row, Run, ratio_cell, spaced
from synced_kvrocks import SyncedKvrocks
from synced_redis import SyncedRedis

DOCUMENTS = 200_000  # A million would take several minutes to load into both sides.
LOGIN_BYTES = 1024
TTL_S = 86_400
JOB_BYTES = 200
JOBS_IN_QUEUE = 100  # etcd counts all keys of a range despite the limit, so long queues would be unfair to it.


def closed_ring(run: Run, stack: contextlib.ExitStack, options: Sequence[str] = ()) -> Any:
    return run.serve(stack, lambda folder: servers.ClosedRing(run.options.bin, folder, options))


def redis_peers(run: Run, stack: contextlib.ExitStack, ring: servers.ClosedRing,
                commands: Callable[[], Iterator[clients.Command]]) -> dict[str, Any]:
    """Starts and fills Redis, and Kvrocks if it is there."""
    peers = {"Redis": run.serve(stack, lambda folder: SyncedRedis(folder, ring.pki))}
    if kvrocks := shutil.which("kvrocks") or "":
        peers["Kvrocks"] = run.serve(stack, lambda folder: SyncedKvrocks(folder, ring.pki, kvrocks))
    else:
        harness.say("kvrocks is not on the PATH, so its rows are left out.")
    for peer in peers.values():
        peer.fill(commands())
        servers.wait_until_idle(peer, most_seconds=60)
    return peers


def bytes_from_disk(server: Any) -> int:
    processes = (server.members if isinstance(server, servers.Etcd) else
                 server.processes if isinstance(server, SyncedRedis) else server.nodes)
    return sum(process.io_count("read_bytes") for process in processes)


def disk_cell(series: load.Series) -> str:
    if not series.counts():
        return NO_FIGURE
    return spaced(sum(series.values("disk_bytes")) / sum(series.values("requests")))


def rows(run: Run, name: str, title: str, ring: servers.Ring, peers: Mapping[str, Any], each: measures.Load) -> Iterator[Row]:
    def counted(server: Any, number: int, seconds: int) -> load.Sample:
        before = bytes_from_disk(server)
        with server.nudged() if isinstance(server, SyncedKvrocks) else contextlib.nullcontext():
            sample = each(server, number, seconds)
        return dataclasses.replace(sample, disk_bytes=bytes_from_disk(server) - before)

    sides = {"Ringmaster": ring, **peers}
    series = run.measure({name: dict.fromkeys(sides, counted)}, sides)[name]
    for peer in peers:
        ours, theirs = series["Ringmaster"], series[peer]
        if ours.counts() and theirs.counts():
            run.charted[f"{name} ÷ {peer}"] = ratios.ratio_of(ours.values("per_second"), theirs.values("per_second"))
        yield [f"{title}: requests a second ÷ {peer}'s", ratio_cell(ours, theirs)]
        yield ["the same: p99 of a round trip, ms", ratio_cell(ours, theirs, "p99_ms", decimals=1)]
        yield ["the same: processor µs of a request", ratio_cell(ours, theirs, "cpu_us")]
    yield [f"{title}: bytes read from the disk for a request; 0 if the data was in memory",
           "; ".join(f"{side} {disk_cell(series[side])}" for side in sides)]


def logins(count: int) -> Iterator[tuple[str, bytes]]:
    """A value is its key, followed by random bytes."""
    chance = random.Random(1)
    for number in range(count):
        key = f"login:{number:09}"
        yield key, key.encode() + chance.randbytes(LOGIN_BYTES - len(key))


def login_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    count = run.options.keys
    ring = closed_ring(run, stack)
    records = (json.dumps({"key": key, "value_base64": base64.b64encode(value).decode(), "ttl_s": TTL_S})
               for key, value in logins(count))
    app_load.fill_ring(run.options.bin, ring, records, "jsonl")
    peers = redis_peers(run, stack, ring, lambda: (("SET", key, value, "EX", TTL_S) for key, value in logins(count)))
    return rows(run, "logins", f"{spaced(count)} logins", ring, peers, app_load.named("logins", count, load.CONNECTIONS))


def document_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    count = min(run.options.keys, run.options.documents)
    pool = documents.pool(run.options.json)
    ring = closed_ring(run, stack)
    app_load.fill_ring(run.options.bin, ring, documents.lines(pool, count))
    etcd = run.serve(stack, servers.Etcd)
    app_load.fill_etcd(etcd, documents.lines(pool, count))
    file = ring.folder / "documents.jsonl"
    file.write_text("\n".join(pool), encoding="utf-8")
    return rows(run, "documents", f"{spaced(count)} documents", ring, {"etcd": etcd},
                app_load.named("documents", count, load.CONNECTIONS, file))


def profiles(count: int) -> Iterator[clients.Command]:
    chance = random.Random(1)
    for number in range(count):
        key = f"profile:{number:09}"
        yield ("HSET", key, "city", chance.getrandbits(32), "mail", f"{key}@example.org", "name", chance.getrandbits(32),
               "seen", chance.getrandbits(32))


def profile_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    count = run.options.keys
    ring = closed_ring(run, stack)
    with contextlib.closing(clients.RedisClient(ring.resp_port(), str(ring.pki / "ca.crt"), ring.token)) as client:
        client.fill(profiles(count))
    servers.wait_until_idle(ring, most_seconds=60)
    peers = redis_peers(run, stack, ring, lambda: profiles(count))
    return rows(run, "profiles", f"{spaced(count)} profiles", ring, peers, app_load.named("profiles", count, 1))


def jobs(queues: int) -> Iterator[str]:
    """A value is its key, followed by random digits."""
    chance = random.Random(1)
    for queue in range(queues):
        for job in range(JOBS_IN_QUEUE):
            key = f"queue/{queue:09}/{job:016}"
            yield f"{key}\t{(key + chance.randbytes(JOB_BYTES // 2).hex())[:JOB_BYTES]}"


def queue_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    queues = max(run.options.keys // JOBS_IN_QUEUE, load.CONNECTIONS)
    ring = closed_ring(run, stack, ["--index", "queue/"])
    app_load.fill_ring(run.options.bin, ring, jobs(queues))
    etcd = run.serve(stack, servers.Etcd)
    app_load.fill_etcd(etcd, jobs(queues))
    return rows(run, "queue", f"{spaced(queues)} queues of {JOBS_IN_QUEUE} jobs", ring, {"etcd": etcd},
                app_load.named("queue", queues, load.CONNECTIONS))


PARTS: dict[str, Part] = {"logins": login_rows, "documents": document_rows, "profiles": profile_rows, "queue": queue_rows}
