#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Counts on a strict key, and prints each sum."""

import argparse
import sys

from ring_client import Client, RingError


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("key")
    parser.add_argument("--times", type=int, default=1)
    options = parser.parse_args()
    client = Client()
    for _ in range(options.times):
        print(client.increment(options.key), flush=True)


if __name__ == "__main__":
    try:
        main()
    except RingError as error:
        sys.exit(str(error))
