# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes scripts.tar.xz and clients.tar.xz: what users have copied from a release, or written against it."""

import json
import lzma
import subprocess
from pathlib import Path

from processes import Sandbox
from release_programs import ROOT
from stored_format import pack

EXAMPLES = "resources/examples"
CLIENTS = "resources/clients"  # EXAMPLES has symbolic links into it.
CLIENT_CHECKS = "tests/cluster/usage/client_checks"
OWN_SCRIPT = """title A script of a user
put "x" via A w=3
add 2 via B as bob w=3
expect C counts 2
load start
wait 5 more writes succeed
load stop
cut A B
delay B -> C 20ms
disk B full
clock A +1h
pause C
resume C
heal
wait all nodes are up
get via B r=2
expect answer is "x"
"""


def make_scripts(programs: Path, target: Path) -> None:
    with Sandbox(programs) as sandbox:
        names = [story["name"] for story in json.loads(sandbox.ctl("scenario", "list", "--json"))["stories"]]
        scripts = {f"{name}.ring": sandbox.ctl("scenario", "show", name) for name in names} | {"own.ring": OWN_SCRIPT}
        for name, text in scripts.items():
            (sandbox.folder / name).write_text(text)
        sandbox.ctl("scenario", "run", "--temporary", "own.ring")
        pack(target / "scripts.tar.xz", sandbox.folder, list(scripts))


def make_clients(commit: str, target: Path) -> None:
    """The release's checks of its example clients stand for the programs that call these clients."""
    archive = subprocess.check_output(["git", "-C", ROOT, "archive", commit, EXAMPLES, CLIENTS, f"{CLIENT_CHECKS}.*"])
    (target / "clients.tar.xz").write_bytes(lzma.compress(archive))
