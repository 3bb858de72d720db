# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes with an index, and the loads that measure it."""

import json
from collections.abc import Sequence
from pathlib import Path

import big
import load
import measures
import servers

ITEMS = 20
IMPORTED_AT_ONCE = 200_000
ALL_KEYS = ""
OTHER_KEYS = "other/"


class FilledRing(servers.Ring):
    """Starts with so many keys. index: the prefix to index first, or None."""

    def __init__(self, programs: Path, folder: Path, keys: int, index: str | None, size: int = 3,
                 options: Sequence[str] = ()) -> None:
        super().__init__(programs, folder, options=["--replicas", str(min(size, 3)), *options], size=size)
        self.programs, self.keys, self.index = programs, keys, index

    def start(self) -> None:
        super().start()
        big.ringctl(self.programs, self, "cluster", "finalize", "--yes")
        if self.index is not None:
            big.ringctl(self.programs, self, "index", "add", self.index)
        file = self.folder / "keys.tsv"
        for first in range(0, self.keys, IMPORTED_AT_ONCE):
            numbers = range(first, min(self.keys, first + IMPORTED_AT_ONCE))
            file.write_text("".join(f"{load.filled_key(number)}\t{servers.VALUE}\n" for number in numbers))
            big.ringctl(self.programs, self, "import", str(file), "--format", "tsv")
        file.unlink()
        servers.wait_until_idle(self, most_seconds=60)

    def fill_page_cache(self) -> None:
        """Some systems evict idle pages although memory is free. A large store would then measure the disk."""
        for database in self.folder.glob("*/ringmaster.db"):
            with database.open("rb", buffering=0) as file:
                while file.read(1 << 20):
                    pass


def read_pages(ring: FilledRing, _round: int, seconds: int) -> load.Sample:
    """Each page begins at a random key."""
    target = f"/api/v1/range?limit={ITEMS}&start={{key}}"
    if json.loads(ring.ask(ring.http[0], target.format(key=load.filled_key(ring.keys // 2))) or "{}").get("count") != ITEMS:
        raise servers.ServerFailed("a page is not full")
    ring.fill_page_cache()
    ticks = ring.cpu_ticks()
    sample: load.Sample = load.run(ring.url(), servers.http_request("GET", target, ring.http[0]), "random", load.FILLED,
                                   ring.keys - ITEMS, seconds)
    sample.cpu_us = (ring.cpu_ticks() - ticks) * 10_000 / max(1, sample.per_second * seconds)
    return sample


def put_between(ring: FilledRing, round_number: int, seconds: int) -> load.Sample:
    """The new keys are scattered among the old ones, which is the worst case for an index."""
    request = ring.put().replace("{key}", f"{{key}}-{round_number}")
    sample: load.Sample = load.run(ring.url(), request, "fresh", load.FILLED, min(ring.keys, 1_000_000), seconds)
    return sample


read_pages_of_etcd = measures.over_grpc("page")
