#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints each write as a line of JSON. A node logs only its own keys, so RINGCTL_URL must name every member."""

import argparse
import json
import queue
import sys
import threading
from collections import OrderedDict
from typing import Any

from ring_client import Client, RingError, bytes_in

REMEMBERED_WRITES = 100_000


def follow(node: str, prefix: str, since: str, changes: queue.Queue[Any]) -> None:
    client = Client([node])  # A token is valid only at its node.
    while True:
        try:
            page = client.request("GET", "changes", prefix=prefix, since=since, wait_ms=0 if since == "now" else 4000)
        except RingError as error:
            if error.status not in (0, 503):  # After 410, changes are lost: read all keys again.
                return changes.put(error)
            print(error, file=sys.stderr)
            continue
        for change in page["changes"]:
            changes.put(change)
        since = page["token"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--prefix", default="")
    parser.add_argument("--since", choices=["now", "oldest"], default="now")
    options = parser.parse_args()
    changes: queue.Queue[Any] = queue.Queue(1000)
    for node in Client().nodes:
        threading.Thread(target=follow, args=(node, options.prefix, options.since, changes), daemon=True).start()
    seen: OrderedDict[tuple[bytes, str], None] = OrderedDict()  # Each replica reports a write, with the same dot.
    while not isinstance(change := changes.get(), RingError):
        key = bytes_in(change, "key")
        for sibling in change["siblings"]:
            if (key, sibling["dot"]) not in seen:
                seen[key, sibling["dot"]] = None
                print(json.dumps({"key": key.decode(errors="replace"), **sibling}), flush=True)
            if len(seen) > REMEMBERED_WRITES:
                seen.popitem(last=False)
    raise change


if __name__ == "__main__":
    try:
        main()
    except RingError as error:
        sys.exit(str(error))
