# SPDX-License-Identifier: GPL-3.0-or-later
"""What three nodes need for a million keys: to take them, to hold them, to start again, and under a steady load."""

import json
import signal
import statistics
import subprocess
import time

import servers
import sync_probe

KEYS = 1_000_000


def ringctl(bin_folder, ring, *arguments):
    """What it prints as JSON."""
    done = subprocess.run([bin_folder / "ringctl", *ring.ringctl_options(), "--json", *arguments], capture_output=True,
                          text=True, check=False)
    if done.returncode != 0:
        raise servers.ServerFailed(f"ringctl {arguments[0]} failed:\n{done.stdout[-500:]}{done.stderr[-500:]}")
    return json.loads(done.stdout)


def measure_import(bin_folder, ring):
    """Keys a second, and megabytes that the largest node needs afterwards."""
    file = ring.folder / "keys.tsv"
    with file.open("w") as to:
        to.writelines(f"key{(number * 7919) % KEYS:012}\t{servers.VALUE}\n" for number in range(KEYS))
    began = time.monotonic()
    ringctl(bin_folder, ring, "import", str(file), "--format", "tsv")
    took = time.monotonic() - began
    return {"import": KEYS / took, "memory-full": max(node.resident_mb() for node in ring.nodes)}


def measure_starts(ring, times=3):
    """Milliseconds from the start of a node that was killed until it serves."""
    ring.start_ms.clear()
    for _ in range(times):
        ring.nodes[2].popen.send_signal(signal.SIGKILL)
        ring.nodes[2].popen.wait()
        ring.start_node(2)
        ring.nodes[2].wait_until(ring.all_see_all)
    return {"start-full": statistics.median(ring.start_ms)}


def measure_tail(bin_folder, ring, seconds):
    """The slowest in a thousand writes, in milliseconds, at half of what the nodes can take."""
    common = ["--read-ratio", "0", "--keys", "10000000", "--keep"]
    # Long enough that the nodes have to fold their journals: a rate without that cannot be kept up.
    most = ringctl(bin_folder, ring, "bench", "--seconds", "40", *common)["writes"]["per_second"]
    servers.wait_until_idle(ring, most_seconds=60)
    probe = sync_probe.SyncProbe(ring.folder)
    probe.start()
    steady = ringctl(bin_folder, ring, "bench", "--seconds", str(seconds), "--rate", str(int(most / 2)), "--seed",
                     "2", *common)
    if steady["errors"]:  # the percentile would leave them out
        raise servers.ServerFailed(f"writes failed under the steady load: {steady['errors']}")
    tail = steady["writes"]["p99_9_ms"]
    return {"tail": tail, "tail-ratio": tail / probe.end(), "tail-rate": most / 2}
