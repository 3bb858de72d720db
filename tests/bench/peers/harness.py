# SPDX-License-Identifier: GPL-3.0-or-later
"""What peers.py and table.py share: options, a folder for the servers, and rounds in which the servers take turns."""

import argparse
import signal
import sys
import tempfile
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

import load
import servers
from measures import Measure


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def argument_parser(description: str, seconds: int) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--rounds", type=int, default=5, help="how often each is measured (default 5)")
    parser.add_argument("--seconds", type=int, default=seconds, help=f"how long each time (default {seconds})")
    parser.add_argument("--bin", type=Path, default=servers.PLAIN,
                        help="where ringnode and ringctl are, such as build/tuned/bin; it may have its own http_hello")
    parser.add_argument("--before", type=Path, metavar="FOLDER",
                        help="also loads the ringnode in this folder, such as that of a release, in the same rounds")
    parser.add_argument("--folder", type=Path, default=servers.BUILD,
                        help="the data of all servers goes into a new folder in it; it should be on a disk")
    return parser


def run_in_folder(main: Callable[[argparse.Namespace, Path], None], options: argparse.Namespace) -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    options.folder.mkdir(parents=True, exist_ok=True)
    try:
        with tempfile.TemporaryDirectory(prefix="peers-", dir=options.folder) as folder:
            main(options, Path(folder))
    except servers.ServerFailed as problem:
        sys.exit(f"The benchmark has stopped. {problem}")


def run_rounds(chosen: Sequence[Measure], running: Mapping[str, Any], options: argparse.Namespace) -> dict[str, load.Series]:
    """Returns a Series by the name of each measure. running: the servers by their names."""
    results = {each.name: load.Series() for each in chosen}
    for server in running.values():
        servers.wait_until_idle(server)
    for number in range(options.rounds):
        for each in chosen:
            server = running[each.server]
            ticks = server.cpu_ticks()
            began = time.monotonic()
            sample = each.run(server, number, options.seconds)
            requests = sample.requests or sample.per_second * (time.monotonic() - began)
            servers.wait_until_idle(server)
            sample.cpu_us = sample.cpu_us or (server.cpu_ticks() - ticks) * 10_000 / max(1, requests)
            results[each.name].append(sample)
            errors = f", {sample.errors} errors" if sample.errors else ""
            say(f"round {number + 1}: {each.title}: {sample.per_second:,.0f}/s, p99 {sample.p99_ms:.1f} ms{errors}")
    return results
