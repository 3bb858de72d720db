#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether tombstones, disk and memory reach a level while keys come and go.

Three local nodes get new keys with values of 100 bytes. Half of the keys are renewed once and expire. The client deletes the
others.
Each line shows the largest figure of any node. Exit code 1 if the rate is missed, or if a figure's peak in the last
quarter of the run is more than a tenth above its peak before. Unknown options go to the nodes.
"""

import argparse
import itertools
import socket
import sys
import time
from collections import deque
from concurrent.futures import Future, ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.dont_write_bytecode = True
sys.path.append(str(ROOT / "tests/compat"))
from processes import Node, Sandbox, found  # type: ignore[import]  # noqa: E402

KEYS_PER_ROUND = 500
VALUE = "v" * 100
LEVELLED = ("tombstones", "disk_MB", "memory_MB")
Sample = dict[str, float]


def renew(node: Node, keys: list[object], ttl: int) -> int:
    """Returns the number of keys that were renewed."""
    host, port = str(node.options[node.options.index("--redis") + 1]).split(":")
    with socket.create_connection((host, int(port)), timeout=60) as link, link.makefile("rb") as replies:
        link.sendall("".join(f"EXPIRE {key} {ttl}\r\n" for key in keys).encode())
        return sum(replies.readline() == b":1\r\n" for _ in keys)


def run_round(node: Node, number: int, ttl: int) -> int:
    """Returns the number of keys that were deleted or renewed."""
    puts: list[dict[str, object]] = [{"op": "put", "key": f"churn/{number}/{at}", "value": VALUE}
                                     for at in range(KEYS_PER_ROUND)]
    half = KEYS_PER_ROUND // 2
    path = "batch?timeout_ms=19000"
    written = node.api(path, "POST", {"entries": puts[:half] + [dict(put, ttl_s=ttl) for put in puts[half:]]})["results"]
    deletes = [{"op": "delete", "key": put["key"], "context": result["context"]}
               for put, result in zip(puts[:half], written) if result["status"] == 200]
    deleted = node.api(path, "POST", {"entries": deletes})["results"] if deletes else []
    renewed = renew(node, [put["key"] for put in puts[half:]], ttl)
    return renewed + [result["status"] for result in deleted].count(200)


def figures_of(node: Node) -> Sample:
    stats = node.api("stats")
    return {"keys": stats["keys"],
            "tombstones": stats["tombstones"],
            "disk_MB": stats["storage"]["disk_bytes"] / 1e6,
            "memory_MB": stats["memory_bytes"] / 1e6,
            "reap_late_s": stats["reaper"]["overdue_ms"] / 1000,
            "ttl_late_s": stats["expiry"]["overdue_ms"] / 1000,
            "processor_s": stats["processor_ms"] / 1000}


def add_sample(samples: list[Sample], nodes: list[Node], progress: Sample) -> None:
    figures = [figures_of(node) for node in nodes]
    sample = progress | {name: max(each[name] for each in figures) for name in figures[0]}
    if not samples:
        print(*(f"{name:>11}" for name in sample))
    print(*(f"{value:11.0f}" for value in sample.values()), flush=True)
    samples.append(sample)


def churn(nodes: list[Node], options: argparse.Namespace) -> list[Sample]:
    samples: list[Sample] = []
    running: deque[Future[int]] = deque()
    churned = 0
    began = time.monotonic()
    with ThreadPoolExecutor(options.connections) as pool:
        for number in itertools.count():
            if options.rate:
                time.sleep(max(0, began + number * KEYS_PER_ROUND / options.rate - time.monotonic()))
            while running and (running[0].done() or len(running) >= options.connections):
                churned += running.popleft().result()
            seconds = time.monotonic() - began
            if seconds >= (len(samples) + 1) * options.sample_seconds:
                add_sample(samples, nodes, {"seconds": seconds, "churned": churned})
                if seconds >= options.minutes * 60:
                    break
            running.append(pool.submit(run_round, nodes[number % len(nodes)], number, options.ttl))
    return samples


def is_level(samples: list[Sample], name: str) -> bool:
    values = [sample[name] for sample in samples]
    last_quarter = len(values) * 3 // 4
    before, after = max(values[:last_quarter], default=0), max(values[last_quarter:])
    print(f"{name}: at most {after:.0f} in the last quarter, and {before:.0f} before")
    return after <= 1.1 * before


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, allow_abbrev=False)
    parser.add_argument("--bin", type=Path, default=ROOT / "build/release/bin")
    parser.add_argument("--minutes", type=float, default=40)
    parser.add_argument("--rate", type=int, default=2000, help="keys a second; 0: as many as the nodes take")
    parser.add_argument("--connections", type=int, default=6)
    parser.add_argument("--ttl", type=int, default=20, help="seconds")
    parser.add_argument("--sample-seconds", type=float, default=30)
    options, node_options = parser.parse_known_args()
    with Sandbox(options.bin) as box:
        nodes = [Node(box, name, [*node_options, "--redis", box.free_address()]) for name in ("n1", "n2", "n3")]
        nodes[0].options.append("--first-start")
        found(nodes)
        samples = churn(nodes, options)
    rate = samples[-1]["churned"] / samples[-1]["seconds"]
    print(f"{rate:.0f} keys a second")
    levels = [is_level(samples, name) for name in LEVELLED]
    return 0 if all(levels) and rate >= 0.99 * options.rate else 1


if __name__ == "__main__":
    sys.exit(main())
