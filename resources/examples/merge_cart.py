#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A shopping cart that merges siblings. Like ringctl, it reads RINGCTL_URL, RINGCTL_CA and RINGCTL_TOKEN."""

import argparse
import http.client
import json
import os
import ssl
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from dataclasses import dataclass, field
from typing import Any

NODES = os.environ.get("RINGCTL_URL", "http://127.0.0.1:8101").split(",")
ATTEMPTS = 6


@dataclass
class Cart:
    """Each addition has its own id. A removal names the ids that it has seen, so no merge brings them back."""

    added: dict[str, str] = field(default_factory=dict)  # id: item
    removed: set[str] = field(default_factory=set)  # ids

    def merge(self, other: "Cart") -> "Cart":
        removed = self.removed | other.removed
        return Cart({id_: item for id_, item in (self.added | other.added).items() if id_ not in removed}, removed)


def request(method: str, key: str, body: bytes | None = None, context: str = "") -> Any:
    """Tries the nodes in turn. A repeated write may be stored twice; merge() makes one cart of both copies."""
    tls = ssl.create_default_context(cafile=os.environ.get("RINGCTL_CA"))
    for attempt in range(ATTEMPTS):
        time.sleep(0.2 * attempt)
        url = f"{NODES[attempt % len(NODES)]}/api/v1/kv/{urllib.parse.quote(key, safe='')}"
        headers = {"X-Ring-Context": context} if context else {}
        if url.startswith("https:") and "RINGCTL_TOKEN" in os.environ:
            headers["Authorization"] = f"Bearer {os.environ['RINGCTL_TOKEN']}"
        try:
            call = urllib.request.Request(url, body, headers, method=method)
            with urllib.request.urlopen(call, timeout=10, context=tls) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as error:
            if error.code == 404 and method == "GET":
                return json.load(error)  # An absent key has a context too.
            problem = error.read().decode()
            if error.code not in (503, 504):
                break
        except (OSError, http.client.HTTPException) as error:
            problem = str(error)
    sys.exit(f"{method} {url}: {problem}")


def read(key: str) -> tuple[Cart, str]:
    """Returns the merge of all siblings, and the context that replaces exactly these siblings."""
    answer = request("GET", key)
    cart = Cart()
    for sibling in answer.get("siblings", []):
        if not sibling.get("deleted"):
            stored = json.loads(sibling["value"])
            cart = cart.merge(Cart(stored["added"], set(stored["removed"])))
    return cart, answer["context"]


def write(key: str, cart: Cart, context: str) -> None:
    request("PUT", key, json.dumps({"added": cart.added, "removed": sorted(cart.removed)}).encode(), context)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("key")
    parser.add_argument("--add", nargs="+", default=[], metavar="ITEM")
    parser.add_argument("--remove", nargs="+", default=[], metavar="ITEM")
    options = parser.parse_args()
    cart, context = read(options.key)
    if options.add or options.remove:
        cart = cart.merge(Cart(added={uuid.uuid4().hex: item for item in options.add},
                               removed={id_ for id_, item in cart.added.items() if item in options.remove}))
        write(options.key, cart, context)
    print(", ".join(sorted(set(cart.added.values()))))


if __name__ == "__main__":
    main()
