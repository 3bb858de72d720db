#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command while it holds a lock on a strict key. The command gets $FENCING_TOKEN.

A holder can pause for longer than its lease. So whatever the lock protects must refuse a token below the last one."""

import argparse
import os
import socket
import subprocess
import sys
import time

from ring_client import Client, RingError, State


def acquire(client: Client, key: str, ttl_s: int) -> State:
    if client.get(key).version is None:
        sys.exit(f"{key} is not strict, so it could get two holders. See: ringctl strict add")
    while True:
        try:
            return client.put(key, f"{socket.gethostname()}:{os.getpid()}".encode(), ttl_s=ttl_s, if_absent=True)
        except RingError as error:
            if error.status != 412:
                raise
        time.sleep(0.1)


def release(client: Client, key: str, held: State) -> None:
    try:
        client.delete(key, held.context)
    except RingError as error:
        if error.status != 412:
            raise
        sys.exit("The lease has ended before the command. Another client may have held the lock meanwhile.")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--ttl", type=int, default=30, metavar="SECONDS")
    parser.add_argument("key")
    parser.add_argument("command", nargs="+")
    options = parser.parse_args()
    client = Client()
    held = acquire(client, options.key, options.ttl)
    try:
        sys.exit(subprocess.call(options.command, env=os.environ | {"FENCING_TOKEN": str(held.version)}))
    finally:
        release(client, options.key, held)


if __name__ == "__main__":
    try:
        main()
    except (RingError, OSError) as error:
        sys.exit(str(error))
