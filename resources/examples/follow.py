#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints each write of the cluster as a line of JSON."""

import argparse
import json
import sys

from ring_client import Client, RingError
from ring_watch import watch


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--prefix", default="")
    parser.add_argument("--since", choices=["now", "oldest"], default="now")
    options = parser.parse_args()
    with watch(Client(), options.prefix, since=options.since, on_outage=lambda error: print(error, file=sys.stderr)) as changes:
        for change in changes:
            print(json.dumps({"key": change.key.decode(errors="replace"), **change.sibling}), flush=True)


if __name__ == "__main__":
    try:
        main()
    except RingError as error:
        sys.exit(str(error))
