# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples in the help of ringctl."""

import os
import re
import subprocess
from pathlib import Path

RINGCTL = Path(os.environ["RINGMASTER_BIN_DIR"]).resolve() / "ringctl"


def help_text(*words):
    return subprocess.run([RINGCTL, "help", *words], check=True, capture_output=True, text=True, timeout=60).stdout


def examples_in(text):
    """Without their comments."""
    lines = text.partition("Examples:\n")[2].partition("\n\n")[0].splitlines()
    return [line.partition(" # ")[0].strip() for line in lines]


def examples_by_command():
    listed = help_text("all").partition("\nOptions of every command:")[0]
    commands = re.findall(r"^  ([a-z-]+(?: [a-z-]+)?)(?= |$)", listed, re.MULTILINE)
    return {command: examples_in(help_text(*command.split())) for command in commands}


def needs_servers(example):
    """The command "cluster list" asks all nodes of its machine, so it too runs in the network of the test hosts."""
    return bool(re.search(r"\bshop\b|cluster list", example))
