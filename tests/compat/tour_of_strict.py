# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes and commands for strict keys, and the fields that other answers have only with strict keys."""

import json

from facts import Facts
from http_probe import Probe
from processes import Node, Sandbox, found, settle, wait_for
from tour_of_ringctl import Ringctl


def routes(ask: Probe) -> None:
    value = "/api/v1/kv/{key}"
    ask(f"GET {value}", key="lock/a")
    taken = ask(f"PUT {value}?ttl_s=3600", b"alice", {"If-None-Match": "*"}, key="lock/a").json
    ask(f"PUT {value}", b"bob", {"If-None-Match": "*"}, key="lock/a")
    for query in ("", "?stale=true", "?sloppy=true"):
        ask(f"GET {value}{query}", key="lock/a")
    ask("POST /api/v1/batch", {"entries": [{"op": "get", "key": "lock/a"}, {"op": "put", "key": "lock/b", "value": "1"}]})
    for key in ("lock/count", "ordinary"):
        ask("POST /api/v1/incr/{key}?by=5&ttl_s=3600&w=2&pw=2&sloppy=false&timeout_ms=30000&return=siblings", None,
            {"Idempotency-Key": "1"}, key=key)
    ask(f"DELETE {value}", None, {"If-Match": taken["context"]}, key="lock/a")
    for route in ("strict", "members", "cluster/whatif?lose=n2", "backup", "changes?since=oldest&wait_ms=0"):
        ask(f"GET /api/v1/{route}")
    ask("POST /api/v1/strict/skip?up_to=9")
    for method in ("PUT", "DELETE"):
        wait_for(f"{method} of a prefix is accepted", lambda: ask(f"{method} /api/v1/strict?prefix=other").status == 200)


def commands(ctl: Ringctl) -> None:
    ctl.each("strict list; put lock/c alice --if-absent; put lock/c bob --if-absent; get lock/c; get lock/c --stale; "
             "incr lock/visits --by 5 --id 1 --ttl 1h --timeout 30000; incr lock/c; delete lock/c; put taken one; "
             "strict add taken; status; check --strict --seconds 1 --history history.jsonl; strict remove lock/")
    for line in (ctl.sandbox.folder / "history.jsonl").read_text().splitlines():
        ctl.facts.add_fields("the history of check --strict:", json.loads(line))


def tour(sandbox: Sandbox, facts: Facts) -> None:
    nodes = [Node(sandbox, name, ["--replicas", 2, "--tokens", 8, "--change-log", "1M"]) for name in ("n1", "n2")]
    found(nodes)
    ctl = Ringctl(sandbox, facts, nodes[0])
    ctl("strict add lock/")
    settle(nodes)
    routes(Probe(nodes[0], facts))
    commands(ctl)
