# SPDX-License-Identifier: GPL-3.0-or-later
"""What a key costs as three nodes fill up, and how much space overwritten keys leave behind."""

import contextlib
import statistics
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import big
import load
import servers

KEY_BYTES = 12
OVERWRITTEN_KEYS = 200_000


@dataclass
class Point:
    """Rate, time and bytes are averages over the whole import up to this size."""

    keys: int
    per_second: float
    cpu_us: float  # of all nodes
    written_bytes: float  # by the node that wrote most
    resident_mb: float


@contextlib.contextmanager
def fresh_ring(programs: Path, folder: Path, name: str) -> Iterator[servers.Ring]:
    ring = servers.Ring(programs, folder, name)
    try:
        ring.start()
        yield ring
    finally:
        ring.stop()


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


def measure_import_ratio(programs: Path, before: Path, folder: Path, rounds: int, seconds: int) -> dict[str, float]:
    """Imports into empty nodes alternate with single PUTs of the earlier build. No figure if a PUT fails."""
    imports: list[float] = []
    puts = load.Series()
    with fresh_ring(before, folder, "single-puts") as earlier:
        for number in range(rounds):
            with tempfile.TemporaryDirectory(dir=folder) as place, fresh_ring(programs, Path(place), "import") as ring:
                imports.append(big.measure_import(programs, ring)["import"])
            puts.append(load.run(earlier.url(), earlier.put(), "fresh", f"put{number:03}", big.KEYS, seconds))
            servers.wait_until_idle(earlier)
    if not puts.counts():
        return {}
    return {"import-ratio": statistics.median(imports) / puts.median(), "import-lowest": min(imports),
            "import-highest": max(imports), "single-puts": puts.median()}


def written_bytes(pid: int) -> int:
    return int(dict(line.split(": ") for line in Path(f"/proc/{pid}/io").read_text().splitlines())["write_bytes"])


def measure_growth(programs: Path, folder: Path, sizes: list[int]) -> tuple[list[Point], float]:
    """Also returns the milliseconds from a kill to serving at the last size."""
    points: list[Point] = []
    seconds = 0.0
    with fresh_ring(programs, folder, "growth") as ring:
        for before, keys in zip([0, *sizes], sizes):
            seconds += import_keys(programs, ring, range(before, keys))
            points.append(Point(keys, keys / seconds, ring.cpu_ticks() * 10_000 / keys,
                                max(written_bytes(node.pid) for node in ring.processes()) / keys,
                                max(node.resident_mb() for node in ring.processes())))
        return points, big.measure_starts(ring)["start-full"]


def print_growth(title: str, points: list[Point], start_ms: float) -> None:
    print(f"| keys, {title} | imported a second | processor µs each | bytes written for a key and node | resident MB |")
    print("|--:|--:|--:|--:|--:|")
    for each in points:
        print(f"| {each.keys:,} | {each.per_second:,.0f} | {each.cpu_us:.1f} | {each.written_bytes:,.0f} | "
              f"{each.resident_mb:.0f} |")
    print(f"\nFrom a kill to serving with {points[-1].keys:,} keys: {start_ms:.0f} ms\n")


def measure_space(programs: Path, folder: Path) -> dict[str, float]:
    """The largest file after ten overwrites of each key: for a key, and against its size before them."""
    sizes = []
    with fresh_ring(programs, folder, "space") as ring:
        for _ in range(11):
            import_keys(programs, ring, range(OVERWRITTEN_KEYS))
            sizes.append(max(file.stat().st_size for file in ring.folder.glob("*/ringmaster.db")))
    return {"space": sizes[-1] / sizes[0], "space-bytes": sizes[-1] / OVERWRITTEN_KEYS}
