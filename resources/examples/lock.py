#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command while it holds a lock on a strict key. The command gets $FENCING_TOKEN.

The lease is renewed. If that fails, the command is stopped before the lease can end. But a holder can pause for longer
than its lease, so whatever the lock protects must refuse a token below the last one."""

import argparse
import math
import os
import signal
import socket
import subprocess
import sys
import threading
import time
from contextlib import suppress

from ring_client import Client, RingError

RENEW_AT, TERMINATE_AT, KILL_AT = 1 / 3, 0.8, 0.9  # parts of the lease


class Lease:
    """Waits for the lock, and renews it until release()."""

    def __init__(self, key: str, ttl_s: int) -> None:
        self._client, self._key, self._ttl_s = Client(), key, ttl_s
        self._context, self._began = "", -math.inf
        self._released = threading.Event()
        self.token = self._acquire()
        self._renewer = threading.Thread(target=self._renew, daemon=True)
        self._renewer.start()

    def used(self) -> float:
        """The part of the lease that is over. From 1 on, another client may hold the lock."""
        return (time.monotonic() - self._began) / self._ttl_s

    def release(self) -> None:
        self._released.set()
        self._renewer.join(self._client.patience_s)  # A renewal under way changes the context.
        try:
            self._client.delete(self._key, self._context)
        except RingError as error:
            if error.status != 412:
                raise
            sys.exit("The lease has ended before the command. Another client may have held the lock meanwhile.")

    def _acquire(self) -> int | None:
        if self._client.get(self._key).version is None:
            sys.exit(f"{self._key} is not strict, so it has no fencing numbers. See: ringctl strict add")
        while True:
            try:
                token = self._write(self._client)
                if self.used() < TERMINATE_AT / 2:  # After a late answer, renew before the command starts.
                    return token
            except RingError as error:
                if error.status != 412:
                    raise
                self._context = ""
                time.sleep(0.1)

    def _renew(self) -> None:
        client = Client(patience_s=self._ttl_s)
        try:
            while not self._released.wait((RENEW_AT - self.used()) * self._ttl_s):
                self._write(client)
        except RingError as error:
            print(error, file=sys.stderr)
            if error.status == 412:
                self._began = -math.inf

    def _write(self, client: Client) -> int | None:
        began = time.monotonic()  # The lease may begin with the first attempt.
        holder = f"{socket.gethostname()}:{os.getpid()}".encode()
        held = client.put(self._key, holder, self._context, ttl_s=self._ttl_s, if_absent=not self._context)
        self._context, self._began = held.context, began
        return held.version


def run(words: list[str], lease: Lease) -> int | None:
    """Returns the exit code, or None if the command had to be stopped. Its own session lets signals reach its children."""
    command = subprocess.Popen(words, env=os.environ | {"FENCING_TOKEN": str(lease.token)}, start_new_session=True)
    # If this program is killed, the pipe closes, and the guard kills the command.
    guard = subprocess.Popen(["sh", "-c", f"read _ || kill -KILL -{command.pid}"], stdin=subprocess.PIPE, start_new_session=True)

    def send(number: int, _frame: object = None) -> None:
        with suppress(ProcessLookupError):
            os.killpg(command.pid, number)

    def ends_before(part: float) -> bool:
        while command.poll() is None and lease.used() < part:
            time.sleep(0.02)
        return command.returncode is not None

    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, send)
    signal.signal(signal.SIGTSTP, signal.SIG_IGN)  # Ctrl+Z would pause only the renewals.
    if not (in_time := ends_before(TERMINATE_AT)):
        send(signal.SIGTERM)
        ends_before(KILL_AT)
        send(signal.SIGKILL)
    guard.communicate(b"\n")
    return command.returncode if in_time else None


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--ttl", type=int, default=30, metavar="SECONDS")
    parser.add_argument("key")
    parser.add_argument("command", nargs="+")
    options = parser.parse_args()
    lease = Lease(options.key, options.ttl)
    try:
        code = run(options.command, lease)
    except OSError:
        lease.release()
        raise
    if code is None:
        sys.exit("The lease could not be renewed, so the command was stopped.")
    lease.release()
    sys.exit(code)


if __name__ == "__main__":
    try:
        main()
    except (RingError, OSError) as error:
        sys.exit(str(error))
