# SPDX-License-Identifier: GPL-3.0-or-later
"""What TTLs, the window's options and the change log add to a write, and what values take on the disk."""

import contextlib
import itertools
import os
from collections.abc import Iterator, Sequence

import app_load
import clients
import documents
import load
import servers
from parts import Part, Row, Run, Side, quotient_cell, ratio_cell, spaced

PIPELINE = 500
TTL_SECONDS = 2  # of a round, for each of --seconds; the journal must fill up, so that folds take part
OVERWRITTEN_KEYS = 10_000
WINDOW_OPTIONS = ["--history", "16", "--change-log", "64M", "--index="]  # see nodeArgumentsForWindow()
LOG_MIB = 16
STORED_DOCUMENTS = 50_000
MIB = 1 << 20


def ttl_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """Each side has its own node, and writes new keys with random values."""
    def side(*expiry: str | int) -> Side:
        def write() -> None:
            commands: list[clients.Command] = [["SET", f"key:{next(numbers):09}", os.urandom(1024), *expiry]
                                               for _ in range(PIPELINE)]
            clients.expect(set(client.pipeline(commands)) == {b"OK"}, "SET")

        ring = run.ring(stack, size=1)
        client = clients.connect(stack, ring)
        numbers = itertools.count()
        writes = clients.repeated(write, PIPELINE)
        return ring, lambda server, number, seconds: writes(server, number, TTL_SECONDS * seconds)

    yield ["processor µs of a SET of 1 KB with a TTL ÷ without, one node",
           ratio_cell(*run.compare("SET", side("EX", 86_400), side()), "cpu_us", 1)]


def overwrites(ring: servers.Ring) -> Side:
    """Writes the keys, and returns a load that overwrites them at random."""
    request = ring.put().replace("?w=2", "?overwrite=true")
    clients.expect(load.fill(ring.url(), request, load.FILLED, OVERWRITTEN_KEYS).errors == 0, "a fill")
    return ring, lambda _ring, _round, seconds: load.run(ring.url(), request, "random", load.FILLED, OVERWRITTEN_KEYS, seconds)


def window_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    series = run.compare("overwrite", overwrites(run.ring(stack, WINDOW_OPTIONS)), overwrites(run.ring(stack)))
    yield ["processor µs of an overwrite with the window's history, change log and index ÷ without",
           ratio_cell(*series, "cpu_us")]


def disk_at_rest(ring: servers.Ring) -> int:
    """Stops the only node once it is idle. Returns the bytes that the files of its data folder occupy."""
    servers.wait_until_idle(ring, most_seconds=60)
    ring.stop()
    return sum(file.stat().st_blocks * 512 for file in (ring.folder / "n1").rglob("*"))


def log_disk_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    """The log's share is what a node needs beyond another one that takes the same writes without a log."""
    def disk(options: Sequence[str]) -> int:
        ring = run.ring(stack, options, size=1)
        writes = 4 * LOG_MIB * 1024  # The log wraps around several times.
        clients.connect(stack, ring).fill(("SET", f"key:{number % 2000}", os.urandom(1024)) for number in range(writes))
        return disk_at_rest(ring)

    added = disk(["--change-log", f"{LOG_MIB}M"]) - disk([])
    yield [f"MiB of disk that `--change-log {LOG_MIB}M` adds ÷ {LOG_MIB}, one node", quotient_cell(added / MIB, LOG_MIB, 1)]


def rest_disk_rows(run: Run, stack: contextlib.ExitStack) -> Iterator[Row]:
    count = min(run.options.keys, STORED_DOCUMENTS)
    pool = documents.pool(run.options.json)
    ring = run.ring(stack, size=1)
    app_load.fill_ring(run.options.bin, ring, documents.lines(pool, count))
    values = sum(len(pool[number % len(pool)].encode()) for number in range(count))
    yield [f"MB of disk at rest ÷ of the values, {spaced(count)} JSON documents on one node",
           quotient_cell(disk_at_rest(ring) / 1e6, values / 1e6)]


PARTS: dict[str, Part] = {"ttl": ttl_rows, "window-options": window_rows, "log-disk": log_disk_rows,
                          "disk-at-rest": rest_disk_rows}
