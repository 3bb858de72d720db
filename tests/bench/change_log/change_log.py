# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints what the change log costs a PUT; see resources/manual/reference/performance.md."""

import json
import pathlib
import statistics
import subprocess
import sys
import tempfile

RINGCTL = pathlib.Path(__file__).resolve().parents[3] / "build/release/bin/ringctl"
# name, size of the log, whether a watch follows it
LOADS = [("no log", "0", False), ("log", "4M", False), ("log and ringctl watch", "4M", True)]


def ringctl(*arguments):
    done = subprocess.run([RINGCTL, *arguments, "--json"], check=True, stdout=subprocess.PIPE)
    return json.loads(done.stdout)


def measure(size, is_watched, seconds):
    """Returns requests per second, p99 in ms, and the nodes' processor time for each request in µs."""
    with tempfile.TemporaryDirectory() as parent:
        folder = f"{parent}/cluster"
        watch = None
        try:
            started = ringctl("cluster", "start", "--dir", folder, "--base-port", "0", "--change-log", size, "--detach")
            urls = ",".join(node["url"] for node in started["nodes"])
            if is_watched:
                watch = subprocess.Popen([RINGCTL, "watch", "--json", "--url", urls], stdout=subprocess.DEVNULL)
            result = ringctl("bench", "--url", urls, "--read-ratio", "0", "--keys", "1000000", "--keep", "--seconds", seconds)
            return result["writes"]["per_second"], result["writes"]["p99_ms"], result["processor_us_per_request"]
        finally:
            if watch:
                watch.kill()
                watch.wait()
            ringctl("cluster", "stop", "--dir", folder)


def main(rounds="3", seconds="15"):
    results = {name: [] for name, _, _ in LOADS}
    for _ in range(int(rounds)):
        for name, size, is_watched in LOADS:
            results[name].append(measure(size, is_watched, seconds))
    print("| PUT, W=2, fsync; medians | requests/s | p99 ms | processor µs each |\n|---|--:|--:|--:|")
    for name, runs in results.items():
        rate, p99, processor = (statistics.median(column) for column in zip(*runs))
        print(f"| {name} | {rate:,.0f} | {p99:.1f} | {processor:.0f} |")


main(*sys.argv[1:])
