# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes merging.tar.xz and merging.json: three nodes with counters, sets, maps and indexes, killed during a split.

The archive also has a backup and an export, which the release has made after the two sides had merged."""

import shutil
import signal
from pathlib import Path

from processes import Json, Node, Sandbox, found, quoted, settle, wait_for
from store_files import require
from stored_data import TEN_YEARS
from stored_format import NAMES, bytes_of, only, pack, save

INDEXES = ("m/", "m/plain/", "other/")
STRICT_COUNTER = b"strict/counter"
BINARY = {"base64": "/w=="}


def update(node: Node, kind: str, key: str, change: Json, query: str = "w=3") -> None:
    """The change of a counter is a number."""
    path = f"{kind}/{quoted(key.encode())}?{query}"
    if kind == "counter":
        node.api(f"{path}&by={change}", "POST")
    else:
        node.api(path, "POST", change)


def live_values(siblings: Json) -> Json:
    return sorted((only(each, "value", "content_type", "expires_ms") for each in siblings if not each.get("deleted")),
                  key=lambda each: str(each["value"]))


def indexed(node: Node, quorum: int) -> Json:
    """Returns the keys below m/ with their values, in the order of the index."""
    return [{"key": quoted(bytes_of(item, "key")), "values": live_values(item["siblings"])}
            for item in node.range(b"m/", f"&r={quorum}")]


def write_together(node: Node) -> None:
    for name in ("m/counter", "m/deleted", "m/deleted in the split", "m/conflict", STRICT_COUNTER.decode()):
        update(node, "counter", name, 100)
    update(node, "counter", "m/negative", -2**62)
    update(node, "set", "m/set", {"add": ["kept", "removed", "added again", "größe", BINARY]})
    update(node, "set", "m/large", {"add": [f"member {number}" for number in range(50)]})
    update(node, "set", "m/expires", {"add": ["a"]}, f"w=3&ttl_s={TEN_YEARS}")
    update(node, "map", "m/map", {"set": {"city": "Bern", "phone": "1", "bytes": BINARY}, "add": {"visits": 5, "reset": 9}})
    for key in (b"m/plain/\xff", b"m/plain/replaced", b"m/plain/deleted", b"outside"):
        node.write(key, b"first", query="?w=3")


def write_apart(left: Node, right: Node) -> None:
    for node, quorum, amount, city in ((left, "w=2", 10, "Oslo"), (right, "w=1", 7, "Rome")):
        update(node, "counter", "m/counter", amount, quorum)
        update(node, "map", "m/map", {"set": {"city": city}, "add": {"visits": amount}}, quorum)
        node.write(b"m/plain/siblings", city.encode(), query=f"?{quorum}")
    update(left, "set", "m/set", {"remove": ["removed", "added again"]}, "w=2")
    update(right, "set", "m/set", {"add": ["added again", "new"]}, "w=1")
    update(left, "map", "m/map", {"remove": ["phone", "reset"]}, "w=2")
    update(right, "map", "m/map", {"add": {"reset": 1}}, "w=1")
    for key, value in ((b"m/deleted", None), (b"m/deleted in the split", None), (b"m/conflict", b"text"),
                       (b"m/plain/deleted", None), (b"m/plain/replaced", b"second")):
        left.write(key, value, left.read(key)["context"])
    for name in ("m/deleted in the split", "m/conflict"):
        update(right, "counter", name, 1, "w=1")


def start(nodes: list[Node]) -> None:
    for node in nodes:
        node.start(nodes)
    settle(nodes)


def make(programs: Path, target: Path) -> None:
    with Sandbox(programs) as sandbox:
        options = ["--tokens", "8", "--reap-after", "0"]
        nodes = n1, n2, n3 = [Node(sandbox, name, [*options, "--enable-fault-injection"]) for name in NAMES]
        found(nodes)
        sandbox.environment["RINGCTL_URL"] = n1.url
        sandbox.ctl("strict", "add", "strict/")
        for prefix in INDEXES:
            sandbox.ctl("index", "add", prefix)
        write_together(n1)
        for node in nodes:
            node.stop()  # folds the keys and the index into segments
        start(nodes)
        n3.api("faults", "POST", {"links": [{"peer": name, "cut": "both"} for name in ("n1", "n2")]})
        wait_for("all notice the split", lambda: [len(node.reaches()) for node in nodes] == [2, 2, 1])
        write_apart(n1, n3)
        record = {"options": " ".join(options), "indexes": list(INDEXES)} | {node.name: indexed(node, 1) for node in nodes}
        kept = sandbox.folder / "kept"
        for node in nodes:
            node.end(signal.SIGKILL)
            shutil.copytree(node.data, kept / node.name)

        start(nodes)
        record |= {"merged": indexed(n2, 3), "context_of_set": n1.read(b"m/set", "?r=3")["context"]}
        require(n1.read(b"m/counter", "?r=3")["siblings"][0]["value"] == "117", "both sides have counted")
        sandbox.ctl("backup", kept / "backup")
        sandbox.ctl("export", kept / "export.jsonl")
        pack(target / "merging.tar.xz", kept, [*NAMES, "backup", "export.jsonl"])
        save(target / "merging.json", record)
