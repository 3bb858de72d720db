# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes votes.tar.xz and votes.json: three nodes with strict keys, which were killed while some votes were open.

All nodes have accepted the last writes, and none has learnt that. So these writes are chosen, but exist only as votes."""

import signal
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from processes import Json, Node, Sandbox, found, quoted, wait_for
from store_files import files_with, is_only_a_vote, require
from stored_format import NAMES, contents, only, pack, save

OPEN = {b"lock/new": b"voted for a new key", b"lock/replaced": b"voted for an old key"}
DELAY_MS = 300  # the nodes must be killed before the answers to an accept arrive


def increment(node: Node) -> Json:
    """Always has the same idempotency id, so only the first call adds."""
    answer = node.api("incr/count%2Fvisits?by=5", "POST", None, {"Idempotency-Key": "stored"})
    return {"version": answer["version"], "sum": answer["siblings"][0]["value"]}


def state_of(node: Node, key: bytes) -> Json:
    read = node.read(key)
    return {"key": key.decode(), "siblings": contents(read["siblings"])} | only(read, "version")


def kill_during_accept(nodes: list[Node]) -> None:
    leaders = {key: nodes[NAMES.index(nodes[0].api(f"placement/{quoted(key)}")["preference_list"][0]["node"])] for key in OPEN}
    for node in nodes:
        node.api("faults", "POST", {"links": [{"peer": name, "delay_ms": DELAY_MS} for name in NAMES if name != node.name]})
    with ThreadPoolExecutor() as pool:
        for key, value in OPEN.items():
            pool.submit(leaders[key].api, f"kv/{quoted(key)}?timeout_ms=30000", "PUT", value, {"Content-Type": "text/x-vote"})
        wait_for("all nodes have voted", lambda: all(files_with(node.data, value) for node in nodes for value in OPEN.values()))
        for node in nodes:
            node.end(signal.SIGKILL)


def make(programs: Path, target: Path) -> None:
    with Sandbox(programs) as sandbox:
        options = ["--tokens", "8", "--reap-after", "0"]
        nodes = n1, _, _ = [Node(sandbox, name, [*options, "--enable-fault-injection"]) for name in NAMES]
        found(nodes)
        for prefix in ("lock/", "count/"):
            sandbox.ctl("strict", "add", prefix, "--url", n1.url)
        held = n1.write(b"lock/held", b"alice")
        n1.write(b"lock/released", b"bob")
        released = n1.write(b"lock/released", None)
        n1.write(b"lock/replaced", b"before the vote")
        record = {"options": " ".join(options), "prefixes": n1.api("members")["strict_prefixes"], "increment": increment(n1),
                  "held_context": held["context"], "released_version": released["version"],
                  "decided": [state_of(n1, key) for key in (b"lock/held", b"lock/released", b"count/visits")],
                  "open": [{"key": key.decode(), "value": value.decode(), "content_type": "text/x-vote"}
                           for key, value in OPEN.items()]}
        kill_during_accept(nodes)
        require(all(is_only_a_vote(node.data, key, value) for node in nodes for key, value in OPEN.items()),
                "each node has the last writes only as open votes")
        pack(target / "votes.tar.xz", sandbox.folder, NAMES)
        save(target / "votes.json", record)
