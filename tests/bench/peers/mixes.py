# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads of "ringctl bench". Each round writes keys of its own first and removes them; neither is measured."""

from collections.abc import Callable
from pathlib import Path

import big
import load
import servers

# name, title, options
MIXES = [
    *((f"ycsb-{letter.lower()}", f"YCSB {letter}", f"--mix {letter}") for letter in "ABCF"),
    # These come before the large values, after which a virtual disk may sync slowly for some seconds.
    *((f"clients{count}", f"overwrites, {count} at a time", f"--read-ratio 0 --connections {count} --keys 256")
      for count in (1, 4, 16)),
    # The rate is given, so this one shows its cost in processor time and latency.
    ("steady", "overwrites at a steady 2 000 a second", "--read-ratio 0 --rate 2000 --keys 2000"),
    ("overwrite", "overwrites of 100 B", "--read-ratio 0"),
    ("overwrite-4k", "overwrites of 4 KB", "--read-ratio 0 --value-size 4000 --keys 2000"),
    ("overwrite-100k", "overwrites of 100 KB", "--read-ratio 0 --value-size 100000 --keys 200"),
    # 200 MB on each node, three times its cache.
    ("miss", "reads of 4 KB, most of which miss the cache", "--read-ratio 1 --value-size 4000 --keys 50000"),
]


class MixedRing(servers.Ring):
    """load_bin: has the ringctl that makes the load, which is the same for all programs that are compared."""

    def __init__(self, programs: Path, folder: Path, load_bin: Path, name: str = "mixed", options: str = "") -> None:
        super().__init__(programs, folder, name, options.split())
        self.load_bin = load_bin


class RingInOutage(MixedRing):
    """Its third node is killed at the start."""

    def start(self) -> None:
        super().start()
        self.http.pop()
        killed = self.processes()[-1].popen
        killed.kill()
        killed.wait()
        self.nodes.pop()


def through_ringctl(options: str) -> Callable[[MixedRing, int, int], load.Sample]:
    def run(ring: MixedRing, _round: int, seconds: int) -> load.Sample:
        said = big.ringctl(ring.load_bin, ring, "bench", "--fill", "--seconds", str(seconds), *options.split())
        return load.Sample(said["all"]["per_second"], said["all"]["p50_ms"], said["all"]["p99_ms"],
                           sum(said["errors"].values()) + said["absent"], said["processor_us_per_request"])
    return run
