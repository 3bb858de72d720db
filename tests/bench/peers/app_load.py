# SPDX-License-Identifier: GPL-3.0-or-later
"""Running ../app_load, and filling its servers."""

import subprocess
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

import big
import clients
import load
import measures
import servers
from synced_redis import SyncedRedis

FILLED_AT_ONCE = 200_000
FILL_S = 120
GRACE_S = 15  # how long app_load may take beyond its seconds


def address_of(server: Any, name: str) -> list[str]:
    """The kind of the server, its port for this load, its authority and its secret."""
    if isinstance(server, servers.Etcd):
        return ["etcd", str(server.leader), "", ""]
    if isinstance(server, SyncedRedis):
        return ["redis", str(server.ports[0]), server.authority, server.password]
    port = server.http[0] if name in ("documents", "queue") else server.resp_port()
    credentials = [str(server.pki / "ca.crt"), server.token] if isinstance(server, servers.ClosedRing) else ["", ""]
    return ["ring", str(port), *credentials]


def run(server: Any, name: str, *, count: int, connections: int, seconds: int, file: Path | None) -> str:
    program = servers.program(servers.PLAIN / "app_load", "install libnghttp2-dev, and build it with ninja app_load")
    command = [program, name, *address_of(server, name), str(count), str(connections), str(seconds), str(file or "")]
    limit = seconds + GRACE_S if seconds else FILL_S
    try:
        done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=limit)
    except subprocess.TimeoutExpired:
        raise servers.ServerFailed(f"the load {name} on {type(server).__name__} has not ended within {limit} s") from None
    if done.returncode != 0:
        raise servers.ServerFailed(done.stderr)
    return done.stdout


def named(name: str, count: int, connections: int, file: Path | None = None) -> measures.Load:
    """The headers of ../app_load describe the loads. count: of the keys, fields or queues."""
    return lambda server, _, seconds: load.sample_of(
        run(server, name, count=count, connections=connections, seconds=seconds, file=file))


def as_files(lines: Iterable[str], folder: Path) -> Iterator[Path]:
    """Yields the same file with the next lines each time, so a fill needs little disk space."""
    file = folder / "fill.txt"
    for chunk in clients.chunks(lines, FILLED_AT_ONCE):
        with file.open("w", encoding="utf-8") as to:
            to.writelines(line + "\n" for line in chunk)
        yield file
        file.unlink()


def fill_ring(programs: Path, ring: servers.Ring, lines: Iterable[str], file_format: str = "tsv") -> None:
    for file in as_files(lines, ring.folder):
        big.ringctl(programs, ring, "import", str(file), "--format", file_format, *(["--plain"] if file_format == "tsv" else []))
    servers.wait_until_idle(ring, most_seconds=60)


def fill_etcd(etcd: servers.Etcd, lines: Iterable[str]) -> None:
    """A line has a key, a tab and a value."""
    for file in as_files(lines, etcd.folder):
        run(etcd, "fill", count=1, connections=8, seconds=0, file=file)
    servers.wait_until_idle(etcd, most_seconds=60)
    if not etcd.find_leader():  # A fill can cause an election.
        raise servers.ServerFailed("etcd has no leader after its fill")
