#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A shopping cart as a set. It takes changes on both sides of a split, and no removed item returns."""

import argparse
import json
import sys

from ring_client import Client, RingError


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("key")
    parser.add_argument("--add", nargs="+", action="extend", default=[], metavar="ITEM")
    parser.add_argument("--remove", nargs="+", action="extend", default=[], metavar="ITEM")
    options = parser.parse_args()
    client = Client()
    if options.add or options.remove:
        client.update_set(options.key, add=options.add, remove=options.remove)
    cart = client.get(options.key)
    if any(each != "application/vnd.ringmaster.set+json" for each in cart.content_types):
        sys.exit("The key holds a value that is no set.")
    print(", ".join(str(item) for value in cart.values for item in json.loads(value)))


if __name__ == "__main__":
    try:
        main()
    except RingError as error:
        sys.exit(str(error))
