#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The latency of writes without a commit log in Kafka, with it, and while its broker is away.

Each case gets three fresh nodes (N=3, W=2, real fsync) and writes at a steady rate. The cases take turns, so that
whatever else the machine does falls on all of them. Prints the medians of the rounds.
"""

import argparse
import contextlib
import json
import pathlib
import statistics
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "repair"))
from repair import SOURCE, Node, free_ports, until

CASES = ("without a log", "change log alone", "broker up", "broker away")


def tell(broker, command):
    print(command, file=broker.stdin, flush=True)
    broker.stdout.readline()


def behind(nodes):
    return sum(node.ask("/api/v1/stats").get("kafka", {}).get("behind_changes", 0) for node in nodes)


def measure(case, options):
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        broker = cleanup.enter_context(subprocess.Popen([options.programs / "kafka_mock_broker", "writes", "4"],
                                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        log = ["--log", f"kafka:{broker.stdout.readline().strip()}/writes"]
        ports = free_ports(6)
        nodes = [Node(f"n{i + 1}", folder, options.programs, ports[i], ports[3 + i], ports[3], ("3", "2", "2"))
                 for i in range(3)]
        for node in nodes:
            node.arguments += {"without a log": [], "change log alone": ["--change-log", "1G"]}.get(case, log)
            cleanup.callback(node.kill)
            node.start()
            until(lambda: node.ask("/health"))
        if case == "broker away":
            tell(broker, "down")
        result = json.loads(subprocess.run(
            [options.programs / "ringctl", "bench", "--json", "--keep", "--read-ratio", "0", "--keys", "100000",
             "--url", ",".join(node.url for node in nodes), "--rate", str(options.rate),
             "--seconds", str(options.seconds)], check=True, stdout=subprocess.PIPE).stdout)
        if result["errors"]:
            sys.exit(f"{case}: {result['errors']}")
        owed = behind(nodes)
        tell(broker, "up")
        until(lambda: behind(nodes) == 0)
        return result["writes"]["p50_ms"], result["writes"]["p99_ms"], result["processor_us_per_request"], owed


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--programs", type=pathlib.Path, default=SOURCE / "build/release/bin")
    parser.add_argument("--rate", type=int, default=1700, help="writes per second")
    parser.add_argument("--seconds", type=float, default=60)
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    results = {case: [] for case in CASES}
    for _ in range(options.rounds):
        for case in CASES:
            results[case].append(measure(case, options))
    print("| case | p50 ms | p99 ms | p99 of each round | p99 ÷ without | processor µs each | changes behind at the end |")
    print("|---|--:|--:|--:|--:|--:|--:|")
    without = statistics.median(p99 for _, p99, _, _ in results[CASES[0]])
    for case, rounds in results.items():
        p50, p99, processor, owed = (statistics.median(column) for column in zip(*rounds))
        each = ", ".join(f"{one[1]:.2f}" for one in rounds)
        print(f"| {case} | {p50:.2f} | {p99:.2f} | {each} | {p99 / without:.2f} | {processor:.0f} | {owed:.0f} |")


if __name__ == "__main__":
    main()
