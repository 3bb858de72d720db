#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A shopping cart that merges siblings."""

import argparse
import json
import sys
import uuid
from dataclasses import dataclass, field

from ring_client import Client, RingError


@dataclass
class Cart:
    """Each addition has its own id. A removal names the ids that it has seen, so no merge brings them back."""

    added: dict[str, str] = field(default_factory=dict)  # id: item
    removed: set[str] = field(default_factory=set)  # ids

    def merge(self, other: "Cart") -> "Cart":
        removed = self.removed | other.removed
        return Cart({id_: item for id_, item in (self.added | other.added).items() if id_ not in removed}, removed)


def merged(values: list[bytes]) -> Cart:
    cart = Cart()
    for stored in map(json.loads, values):
        cart = cart.merge(Cart(stored["added"], set(stored["removed"])))
    return cart


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("key")
    parser.add_argument("--add", nargs="+", action="extend", default=[], metavar="ITEM")
    parser.add_argument("--remove", nargs="+", action="extend", default=[], metavar="ITEM")
    options = parser.parse_args()

    def change(values: list[bytes]) -> bytes:
        cart = merged(values)
        cart = cart.merge(Cart(added={uuid.uuid4().hex: item for item in options.add},
                               removed={id_ for id_, item in cart.added.items() if item in options.remove}))
        return json.dumps({"added": cart.added, "removed": sorted(cart.removed)}).encode()

    client = Client()
    values = [client.update(options.key, change)] if options.add or options.remove else client.get(options.key).values
    print(", ".join(sorted(set(merged(values).added.values()))))


if __name__ == "__main__":
    try:
        main()
    except RingError as error:
        sys.exit(str(error))
