# SPDX-License-Identifier: GPL-3.0-or-later
"""For upgrade.py: updates a counter, a set and a map, and knows what they may hold afterwards."""

import json
import random

from processes import Failure, Json, Node, quoted

PREFIX = b"merging/"
MOST_ITEMS = 30


class WrongAnswer(Failure):
    """No restart of a node explains this answer."""


class MergingValue:
    """A counter has a sum, a set has items, and a map has both: its sum is the field `sum`."""

    def __init__(self, kind: str) -> None:
        self.kind = kind
        self.least = self.most = 0  # the acknowledged increments, and all that were sent
        self.items: list[str] = []
        self.unsure: set[str] = set()  # a failed update has added or removed these

    def __repr__(self) -> str:
        return str(vars(self))

    def update(self, node: Node, primaries: int) -> None:
        self.most += 1
        added = f"item {self.most}"
        removed = [self.items.pop(0)] if len(self.items) >= MOST_ITEMS else []
        self.unsure |= {added, *removed}
        body = {"counter": None, "set": {"add": [added], "remove": removed},
                "map": {"set": {added: "x"}, "add": {"sum": 1}, "remove": removed}}[self.kind]
        node.api(f"{self.kind}/{quoted(PREFIX)}{self.kind}?pw={primaries}", "POST", body)
        self.least += 1
        self.items.append(added)
        self.unsure -= {added, *removed}

    def allows(self, siblings: Json) -> bool:
        if len(siblings) != 1:
            return not siblings and self.least == 0
        if siblings[0].get("content_type") != f"application/vnd.ringmaster.{self.kind}+json":
            return False
        value = json.loads(siblings[0]["value"])
        if self.kind != "set" and not self.least <= (value.pop("sum") if self.kind == "map" else value) <= self.most:
            return False
        return self.kind == "counter" or set(value) - self.unsure == set(self.items)


class MergingValues(dict[bytes, MergingValue]):
    def __init__(self) -> None:
        super().__init__({PREFIX + kind.encode(): MergingValue(kind) for kind in ("counter", "set", "map")})

    def check_range(self, node: Node) -> None:
        listed = {item["key"].encode(): item["siblings"] for item in node.range(PREFIX)}
        for key, expected in self.items():
            if not expected.allows(listed.get(key, [])):
                raise WrongAnswer(f"the range of {node.name} has {key!r} as {listed.get(key)}; expected {expected}")

    def step(self, nodes: list[Node], chance: random.Random) -> None:
        node = chance.choice(nodes)
        self.check_range(node)  # first, so that few updates fail at a stopped node and leave the sums unsure
        chance.choice(list(self.values())).update(node, primaries=2)
