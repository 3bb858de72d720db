# SPDX-License-Identifier: GPL-3.0-or-later
"""How many reads with R=2 wait for the one replica of three that is far away."""

import json
import time
from pathlib import Path

import load
import servers

DELAY_MS = 30
KEYS = 100
PAUSE_SECONDS = 0.025  # between reads


def count_far_answers(ring: servers.Ring) -> int:
    """Reads each key once through n1."""
    count = 0
    for number in range(KEYS):
        answer = ring.ask(ring.http[0], f"/api/v1/kv/{load.filled_key(number)}?r=2")
        if answer is None:
            raise servers.ServerFailed("a read failed beside the far replica")
        count += '"n3"' in json.dumps(json.loads(answer)["quorum"]["answered"])
        time.sleep(PAUSE_SECONDS)
    return count


def measure_percent(programs: Path, folder: Path) -> float:
    with servers.running(servers.Ring(programs, folder, "far", ["--enable-fault-injection"])) as ring:
        load.fill(ring.url(), ring.put(), load.FILLED, KEYS)
        faults = {"links": [{"peer": peer, "delay_ms": DELAY_MS} for peer in ("n1", "n2")]}
        if servers.answers(f"http://{servers.LOOPBACK}:{ring.http[2]}/api/v1/faults", json.dumps(faults).encode()) is None:
            raise servers.ServerFailed("n3 did not delay its links")
        count_far_answers(ring)  # lets n1 learn the distances
        return 100 * count_far_answers(ring) / KEYS
