# SPDX-License-Identifier: GPL-3.0-or-later
"""How long nodes with a million keys stand still while a fourth one joins and they drop what it has taken."""

import json
import time
import urllib.request
from pathlib import Path

import big
import servers

PATIENCE = 600.0


def objects_and_wait(port: int) -> tuple[int, float]:
    """How many objects the node holds, and the seconds that it took to say so."""
    began = time.monotonic()
    with urllib.request.urlopen(f"http://{servers.LOOPBACK}:{port}/api/v1/stats", timeout=PATIENCE) as reply:
        return json.load(reply)["objects"], time.monotonic() - began


def watch_join(ring: servers.Ring) -> dict[str, float]:
    old_ports = list(ring.http)
    began = time.monotonic()
    longest = memory = 0.0
    ring.add_node()
    while time.monotonic() < began + PATIENCE:
        objects, waits = zip(*map(objects_and_wait, ring.http), strict=True)
        longest = max(longest, *waits)
        memory = max(memory, *(node.resident_mb() for node in ring.processes()))
        if objects[-1] > 0 and sum(objects) == len(old_ports) * big.KEYS:
            return {"wait": 1000 * longest, "memory": memory, "seconds": time.monotonic() - began}
        time.sleep(0.02)
    raise servers.ServerFailed("The nodes did not drop what the new one has taken.")


def measure_join(programs: Path, folder: Path) -> dict[str, float]:
    ring = servers.Ring(programs, folder, "join")
    try:
        ring.start()
        big.measure_import(programs, ring)
        servers.wait_until_idle(ring, most_seconds=60)
        return watch_join(ring)
    finally:
        ring.stop()


def report(programs: Path, before: Path | None, folder: Path) -> None:
    rows = {"this build": measure_join(programs, folder)}
    if before:
        rows["the earlier build"] = measure_join(before, folder / "before")
    print("| a join | longest wait for a node, ms | a node's memory, MB | until all is dropped, s |\n|---|--:|--:|--:|")
    for title, row in rows.items():
        print(f"| {title} | {row['wait']:,.0f} | {row['memory']:.0f} | {row['seconds']:.0f} |")
    print()
