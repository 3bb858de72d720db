# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows of the table of kinds and tools for counters, sets and maps. A key is PREFIX + KIND/TYPE."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from usage import Node, Usage, settle, wait_for

Shown = list[tuple[str, Any, bool]]  # of each sibling: its type, its value, and whether it expires

BINARY = {"base64": "/wA="}
FIRST = {"counter": 10, "set": {"add": ["milk", BINARY]}, "map": {"set": {"name": BINARY}, "add": {"n": 10}}}
SECOND = {"counter": 7, "set": {"add": ["tea"]}, "map": {"add": {"n": 7}}}
BOTH = {"counter": 17, "set": ["milk", "tea", BINARY], "map": {"n": 17, "name": BINARY}}
LATER = {"counter": 1, "set": {"remove": ["tea"]}, "map": {"remove": ["name"]}}
FURTHER = {"counter": 1, "set": {"add": ["a"]}, "map": {"add": {"n": 1}}}
KEYS = [f"{kind}/{name}" for kind in ("ordinary", "strict", "expiring", "unjoined", "beside") for name in BOTH]
SOLE = [key for key in KEYS if not key.startswith("beside")]
PLAIN = ("", "plain", False)


def type_of(key: str) -> str:
    return key.rpartition("/")[2]


def content_type(key: str) -> str:
    return f"application/vnd.ringmaster.{type_of(key)}+json"


def update(node: Node, key: str, changes: dict[str, Any], query: str = "") -> None:
    change = changes[type_of(key)]
    if type_of(key) == "counter":
        node.api(f"counter/{key}?by={change}&{query}", "POST")
    else:
        node.api(f"{type_of(key)}/{key}?{query}", "POST", change)


def shown(siblings: list[dict[str, Any]]) -> Shown:
    return sorted((each.get("content_type", ""), json.loads(each["value"]) if "content_type" in each else each["value"],
                   "ttl_s" in each) for each in siblings if not each.get("deleted"))


def held(node: Node, keys: list[str] = KEYS) -> dict[str, Shown]:
    return {key: shown(node.read(key.encode())["siblings"]) for key in keys}


def whole(keys: list[str] = KEYS) -> dict[str, Shown]:
    return {key: [PLAIN] * ("beside" in key) + [(content_type(key), BOTH[type_of(key)], "expiring" in key)] for key in keys}


def further(value: Any) -> Any:
    """Returns what FURTHER makes of a sibling's value."""
    if isinstance(value, dict):
        return value | {"n": value["n"] + 1}
    if isinstance(value, list):
        return ["a"] + [member for member in value if member != "a"]
    return value + 1 if isinstance(value, int) else value


@contextmanager
def busy(node: Node, key: str) -> Iterator[None]:
    """Other clients add 1 to the counter meanwhile."""
    ended = threading.Event()

    def count() -> None:
        while not ended.is_set():
            node.call("POST", f"/api/v1/counter/{key}?by=1")

    clients = [threading.Thread(target=count) for _ in range(4)]
    for client in clients:
        client.start()
    try:
        yield
    finally:
        ended.set()
        for client in clients:
            client.join()


class Kinds(Usage):
    maxDiff = None

    def assert_takes_updates(self, node: Node, keys: list[str] = KEYS) -> None:
        for key, siblings in held(node, keys).items():
            update(node, key, FURTHER)
            wanted = [(kind, further(value), expires) for kind, value, expires in siblings]
            self.assertEqual(held(node, [key]), {key: wanted})

    def filled(self, *options: object, prefixes: tuple[str, ...] = ("",)) -> list[Node]:
        """Returns two nodes that hold all keys. The unjoined ones have a state from each side of a split."""
        nodes: list[Node] = self.cluster("--strict", ",".join(each + "strict/" for each in prefixes), *options, size=2)
        keys = [prefix + key for prefix in prefixes for key in KEYS]
        unjoined = [key for key in keys if "unjoined" in key]
        for key in set(keys) - set(unjoined):
            for node, changes in zip(nodes, (FIRST, SECOND)):
                update(node, key, changes, "ttl_s=9000" * ("expiring" in key))
            if "beside" in key:
                nodes[0].write(key.encode(), b"plain")
        with self.split(nodes):
            for key in unjoined:
                for node, changes in zip(nodes, (FIRST, SECOND)):
                    update(node, key, changes, "w=1")
        wait_for("both replicas have all states", lambda: held(nodes[0], keys) == whole(keys) and all(
            shown(node.api(f"history/{key}")["siblings"]) == whole([key])[key] for key in unjoined for node in nodes))
        return nodes

    @contextmanager
    def split(self, nodes: list[Node]) -> Iterator[None]:
        for node, other in nodes, nodes[::-1]:
            self.cut(node, [other])
        wait_for("each node is alone", lambda: all(node.reaches() == {node.name} for node in nodes))
        yield
        for node in nodes:
            self.cut(node, [])
        settle(nodes)
