# SPDX-License-Identifier: GPL-3.0-or-later
"""What a key costs as three nodes fill up, and how much space overwritten keys leave behind."""

import contextlib
import os
import sqlite3
import subprocess
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import big
import load
import servers

KEY_BYTES = 12


@dataclass
class Point:
    """Rate, time and bytes are averages over the whole import up to this size."""

    keys: int
    per_second: float
    cpu_us: float  # of all nodes
    written_bytes: float  # by the node that wrote most
    resident_mb: float  # the peak so far


@dataclass
class Recovery:
    """From a kill to serving, and the peak of memory that the writes before the kills have caused."""

    at_rest_ms: float
    after_writes_ms: list[float]
    resident_mb: float


def fresh_ring(programs: Path, folder: Path, name: str) -> contextlib.AbstractContextManager[servers.Ring]:
    return servers.running(servers.Ring(programs, folder, name))


@contextlib.contextmanager
def temporary_ring(programs: Path, folder: Path) -> Iterator[servers.Ring]:
    """Yields empty, idle nodes, and deletes their folder afterwards."""
    with tempfile.TemporaryDirectory(dir=folder) as place, fresh_ring(programs, Path(place), "temporary") as ring:
        os.sync()
        servers.wait_until_idle(ring)
        yield ring


def import_keys(programs: Path, ring: servers.Ring, numbers: range) -> float:
    """Returns the seconds of the import, once the nodes have also done the work that they put off."""
    file = ring.folder / "keys.tsv"
    with file.open("w") as to:
        to.writelines(f"{number:0{KEY_BYTES}}\t{servers.VALUE}\n" for number in numbers)
    began = time.monotonic()
    big.ringctl(programs, ring, "import", str(file), "--format", "tsv")
    took = time.monotonic() - began
    file.unlink()
    servers.wait_until_idle(ring, most_seconds=60)
    return took


def measure_imports(programs: Path, before: Path, folder: Path, rounds: int, seconds: int) -> dict[str, load.Series]:
    """Imports alternate with single PUTs of the earlier build. Both get empty nodes and a disk at rest."""
    imports = load.Series()
    puts = load.Series()
    for _ in range(rounds):
        with temporary_ring(programs, folder) as ring:
            imports.append(load.Sample(big.measure_import(programs, ring)["import"], p50_ms=0, p99_ms=0, errors=0))
        with temporary_ring(before, folder) as ring:
            puts.append(load.run(ring.url(), ring.put(), "fresh", "single", big.KEYS, seconds))
    return {"import": imports, "single-puts": puts}


def written_bytes(pid: int) -> int:
    return int(dict(line.split(": ") for line in Path(f"/proc/{pid}/io").read_text().splitlines())["write_bytes"])


def peak_mb(ring: servers.Ring) -> float:
    return float(max(node.resident_mb("VmHWM") for node in ring.processes()))


def measure_recovery(ring: servers.Ring, keys: int) -> Recovery:
    """The loads differ in length, so the kills meet journals of different sizes."""
    at_rest = big.measure_starts(ring)["start-full"]
    after_writes = []
    for count in (70_000, 100_000, 130_000):
        servers.wait_until_idle(ring)
        set_keys(ring, range(keys, keys + count))
        after_writes.append(big.measure_starts(ring, times=1)["start-full"])
        keys += count
    return Recovery(at_rest, after_writes, peak_mb(ring))


def measure_growth(programs: Path, folder: Path, sizes: list[int]) -> tuple[list[Point], Recovery]:
    """The recovery is that at the last size."""
    points: list[Point] = []
    seconds = 0.0
    with fresh_ring(programs, folder, "growth") as ring:
        for before, keys in zip([0, *sizes], sizes):
            seconds += import_keys(programs, ring, range(before, keys))
            points.append(Point(keys, keys / seconds, ring.cpu_ticks() * 10_000 / keys,
                                max(written_bytes(node.pid) for node in ring.processes()) / keys,
                                peak_mb(ring)))
        return points, measure_recovery(ring, sizes[-1])


def print_growth(title: str, points: list[Point], recovery: Recovery) -> None:
    print(f"| keys, {title} | imported a second | processor µs each | bytes written for a key and node | peak MB |")
    print("|--:|--:|--:|--:|--:|")
    for each in points:
        print(f"| {each.keys:,} | {each.per_second:,.0f} | {each.cpu_us:.1f} | {each.written_bytes:,.0f} | "
              f"{each.resident_mb:.0f} |")
    print(f"\nFrom a kill to serving with {points[-1].keys:,} keys: {recovery.at_rest_ms:.0f} ms at rest; "
          f"{min(recovery.after_writes_ms):.0f} to {max(recovery.after_writes_ms):.0f} ms right after SETs, "
          f"with a peak of {recovery.resident_mb:.0f} MB\n")


def set_keys(ring: servers.Ring, numbers: range) -> None:
    """Unlike an import, this writes the slots in random order."""
    commands = "".join(f"SET {number:0{KEY_BYTES}} {servers.VALUE}\r\n" for number in numbers)
    said = subprocess.run(["redis-cli", "-h", servers.LOOPBACK, "-p", str(ring.resp_port()), "--pipe"],
                          input=commands, capture_output=True, text=True, check=False)
    if f"errors: 0, replies: {len(numbers)}" not in said.stdout:
        raise servers.ServerFailed(f"redis-cli failed:\n{said.stdout[-500:]}{said.stderr[-500:]}")


def measure_scattered(programs: Path, folder: Path) -> dict[str, float]:
    """Includes the merges that a sorted import saves."""
    keys, step = 3_000_000, 500_000
    with fresh_ring(programs, folder, "scattered") as ring:
        for first in range(0, keys, step):
            set_keys(ring, range(first, first + step))
        servers.wait_until_idle(ring, most_seconds=60)
        return {"scattered-bytes": max(written_bytes(node.pid) for node in ring.processes()) / keys}


def block_bytes(file: Path) -> int:
    with contextlib.closing(sqlite3.connect(f"{file.resolve().as_uri()}?mode=ro", uri=True)) as database:
        return int(database.execute("SELECT sum(length(bytes)) FROM blocks").fetchone()[0])


def bytes_with_sheets(file: Path) -> int:
    """The size of a store's database and of its sheet file, which stays for some minutes after a load."""
    return sum(part.stat().st_size for part in (file, *file.parent.glob(f"{file.name}-sheets")))


def measure_space(programs: Path, folder: Path, name: str, count: int) -> dict[str, float]:
    """The largest file at rest after any of ten overwrites of each key, against the blocks before the first."""
    keys = range(count)
    largest = 0
    with fresh_ring(programs, folder, name) as ring:
        import_keys(programs, ring, keys)
        files = list(ring.folder.glob("*/ringmaster.db"))
        live = min(block_bytes(file) for file in files)
        for number in range(10):
            if number < 5:
                import_keys(programs, ring, keys)
            else:
                set_keys(ring, keys)
                servers.wait_until_idle(ring, most_seconds=60)
            largest = max(largest, *(bytes_with_sheets(file) for file in files))
    return {name: largest / live, f"{name}-bytes": largest / count, f"{name}-live": live / count}
