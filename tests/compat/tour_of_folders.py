# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes and commands for a data folder that was lost or set aside."""

import shutil

from facts import Facts
from http_probe import Probe
from processes import WAIT_SECONDS, Node, Sandbox, found, settle, wait_for
from tour_of_ringctl import Ringctl


def loss(sandbox: Sandbox, facts: Facts) -> None:
    nodes = n1, n2 = [Node(sandbox, name, ["--replicas", 1, "--tokens", 8]) for name in ("n1", "n2")]
    found(nodes)
    n2.stop()
    shutil.rmtree(n2.data)
    n2.start(nodes)
    wait_for("n2 reports the loss", lambda: "accept-loss" in n2.log.read_text())
    ask = Probe(n2, facts)
    ask("GET /api/v1/store")
    Ringctl(sandbox, facts, n1).each("status; cluster accept-loss --yes", "after a loss")
    ask("POST /api/v1/store/accept-loss")


def merge(sandbox: Sandbox, facts: Facts) -> None:
    """The founder loses its folder, and takes a write as a new cluster. It sets that write aside when it rejoins."""
    nodes = n3, n4 = [Node(sandbox, name, ["--replicas", 2, "--tokens", 8]) for name in ("n3", "n4")]
    found(nodes)
    n3.write(b"before", b"one")
    for node in nodes:
        node.stop()
    shutil.rmtree(n3.data)
    found([n3])
    n3.write(b"meanwhile", b"one", query="?w=1")
    n4.start(nodes)
    assert n3.process
    facts.add(f"ringnode exits with {n3.process.wait(WAIT_SECONDS)}: it has founded a second cluster")
    n3.options.append("--rejoin")
    n3.start(nodes)
    settle(nodes)
    ask, ctl = Probe(n3, facts), Ringctl(sandbox, facts, n3)
    ask("GET /api/v1/store")
    shutil.copytree(n3.data / "set-aside-1", n3.data / "set-aside-2")  # a folder is merged only once
    ctl.each("cluster merge n3 --folder set-aside-1 --yes; cluster merge n4 --yes")
    ask("GET /api/v1/store")
    for folder in ("set-aside-1", "set-aside-2"):
        ask(f"POST /api/v1/store/merge?folder={folder}")


def tour(sandbox: Sandbox, facts: Facts) -> None:
    loss(sandbox, facts)
    merge(sandbox, facts)
