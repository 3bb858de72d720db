# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the programs of a sandbox on a pseudo-terminal."""

import errno
import os
import subprocess

TIMEOUT_SECONDS = 120


def on_terminal(box, script, typed=""):
    """Runs a script of bash, for which `typed` waits as input. Returns its exit code and what the terminal shows."""
    ours, theirs = os.openpty()
    environment = box.environment | {"PATH": f"{box.programs}:/usr/bin:/bin"}
    with open(ours, "r+b", buffering=0) as terminal:
        with open(theirs, "r+b", buffering=0) as device:
            process = subprocess.Popen(["timeout", str(TIMEOUT_SECONDS), "bash", "-c", script], env=environment,
                                       cwd=box.folder, stdin=device, stdout=device, stderr=device)
        terminal.write(typed.encode())
        shown = b""
        try:
            while part := terminal.read(65536):
                shown += part
        except OSError as error:
            if error.errno != errno.EIO:  # how a terminal says that its last user has ended
                raise
    return process.wait(), shown.decode().replace("\r\n", "\n")
