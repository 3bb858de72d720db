# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts the usual loads on temporary clusters of a node program, from which packaging/tune learns what runs most."""

import argparse
import contextlib
import json
import os
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

VALUE = "x" * 120
ENDINGS = signal.SIGINT, signal.SIGTERM, signal.SIGHUP


def run(*command: str | Path) -> str:
    # The user's credentials and proxies are meant for other clusters.
    environment = {name: value for name, value in os.environ.items()
                   if not name.startswith("RINGCTL_") and not name.lower().endswith("_proxy")}
    done = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True)
    if done.returncode != 0:
        sys.exit(f"The training failed at: {' '.join(map(str, command))}\n{done.stdout[-1000:]}{done.stderr[-1000:]}")
    return done.stdout


@dataclass
class Cluster:
    ringctl: Path
    folder: Path
    urls: list[str]
    redis: str

    def command(self, *arguments: str | Path) -> None:
        run(self.ringctl, "--url", ",".join(self.urls), *arguments)


def stop(ringctl: Path, folder: Path) -> None:
    """Signals wait, because nobody else would end the nodes."""
    signal.pthread_sigmask(signal.SIG_BLOCK, ENDINGS)
    subprocess.run([ringctl, "cluster", "stop", "--dir", folder], capture_output=True, start_new_session=True)
    signal.pthread_sigmask(signal.SIG_UNBLOCK, ENDINGS)


def exit_once(number: int, _frame: object) -> None:
    for ending in ENDINGS:
        signal.signal(ending, signal.SIG_IGN)
    sys.exit(128 + number)


@contextlib.contextmanager
def running_cluster(ringctl: Path, ringnode: Path, *options: str) -> Iterator[Cluster]:
    with tempfile.TemporaryDirectory(prefix="ringmaster-training-") as folder:
        nodes_folder = Path(folder, "nodes")
        os.environ["XDG_DATA_HOME"] = folder  # keeps it out of the user's list of clusters
        try:
            nodes = json.loads(run(ringctl, "cluster", "start", "--dir", nodes_folder, "--program", ringnode, "--base-port", "0",
                                   "--redis", "--detach", "--json", *options))["nodes"]
            yield Cluster(ringctl, Path(folder), [node["url"] for node in nodes], nodes[0]["redis"])
        finally:
            stop(ringctl, nodes_folder)
        for node in nodes:
            log = Path(node["log"]).read_text(errors="replace")
            if "stopped exit_code=0" not in log:
                sys.exit(f"{node['name']} has not ended in order, so its profile is missing. Its log ends:\n{log[-1000:]}")


def load_as_http_clients(cluster: Cluster, keys: int) -> None:
    curl = ["curl", "--disable", "--silent", "--show-error", "--fail", "--fail-early", "--parallel"]
    urls = f"{cluster.urls[0]}/api/v1/kv/item-[1-{keys}]"
    run(*curl, "--request", "PUT", "--header", "Content-Type: text/plain", "--data", VALUE, f"{urls}?w=2")
    run(*curl, urls, f"{urls}?r=1", f"{urls}?r=2")


def load_as_redis_clients(cluster: Cluster, keys: int) -> None:
    host, port = cluster.redis.split(":")
    for pipeline, requests in (1, keys // 4), (20, 2 * keys):
        run("redis-benchmark", "-h", host, "-p", port,
            *f"-q -t set,get -d {len(VALUE)} -r {keys} -P {pipeline} -n {requests}".split())


def load_with_mixes(cluster: Cluster, keys: int) -> None:
    for options in f"--mix A --keys {keys // 10}", f"--value-size 5000 --keys {keys // 10}", "--connections 1":
        cluster.command("bench", "--seconds", "2", *options.split())


def load_in_bulk(cluster: Cluster, keys: int) -> None:
    file = cluster.folder / "rows.tsv"
    file.write_text("".join(f"row-{number}\t{VALUE}\n" for number in range(2 * keys)))
    cluster.command("import", file, "--format", "tsv")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("ringctl", type=Path)
    parser.add_argument("ringnode", type=Path)
    parser.add_argument("--keys", type=int, default=50_000, help="of each load (default %(default)s)")
    options = parser.parse_args()
    if options.keys < 1000:
        parser.error("--keys is at least 1000")
    for program in options.ringctl, options.ringnode:
        if not (program.is_file() and os.access(program, os.X_OK)):
            parser.error(f"{program} is not a program")
    for ending in ENDINGS:
        signal.signal(ending, exit_once)
    # Three nodes have every key themselves; five also forward.
    for shape in "--nodes 3 --read-quorum 1", "--nodes 5 --zones A,B,C":
        with running_cluster(options.ringctl.resolve(), options.ringnode.resolve(), *shape.split()) as cluster:
            for load in load_as_http_clients, load_as_redis_clients, load_with_mixes, load_in_bulk:
                load(cluster, options.keys)


if __name__ == "__main__":
    main()
