# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of the portable archive and of the image share."""

import os
import re
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path.append(str(ROOT / "tests/compat"))
from processes import Node, Sandbox, found, wait_for  # noqa: E402

__all__ = ["ROOT", "Node", "Sandbox", "found", "wait_for"]

# The libraries that a bundle may load from its host, with the reason. What these need in turn is allowed too.
HOST_LIBRARIES = {
    r"libnss_\w+\.so\.2": "only the host knows how to find its users and host names, as in LDAP or mDNS",
}


def output_of(*command, **options):
    done = subprocess.run(list(map(str, command)), text=True, capture_output=True, **options)
    assert done.returncode == 0, f"{command} ended with {done.returncode}:\n{done.stdout}{done.stderr}"
    return done.stdout


def package(kind, folder):
    """Returns the archive of the build's programs. By hand, RINGMASTER_PACKAGES names a folder that has it already."""
    if made := os.environ.get("RINGMASTER_PACKAGES"):
        pattern = {"portable": "ringmaster-[0-9]*.tar.gz", "image": "ringmaster-image-*.tar"}[kind]
        return max((file for file in Path(made).glob(pattern) if os.uname().machine in file.name), key=os.path.getmtime)
    return Path(output_of(ROOT / "packaging/package", f"--{kind}", "--programs", os.environ["RINGMASTER_BIN_DIR"],
                          "--into", folder).strip())


def tracing(folder):
    """The variables that make each loader write what it loads into a file of the folder."""
    return {"LD_DEBUG": "files", "LD_DEBUG_OUTPUT": f"{folder}/trace"}


def traced_libraries(folder, bundle):
    """Returns the names of the bundle's files that its programs have loaded, and the paths of the others that are not allowed.
    bundle: its path as the programs have seen it."""
    own, foreign = set(), set()
    for trace in Path(folder).glob("trace.*"):
        _, _, text = trace.read_text(errors="replace").partition(f"file={bundle}/libexec/")
        needed_by_host = {name for name, user in re.findall(r"file=(\S+) \[0\];  needed by (.*) \[0\]", text)
                          if not user.startswith(str(bundle)) and user.startswith("/") and ".so" in user}
        for path in re.findall(r"calling init: (.+)", text):
            name = Path(path).name
            if path.startswith(str(bundle)):
                own.add(name)
            elif name not in needed_by_host and not any(re.fullmatch(allowed, name) for allowed in HOST_LIBRARIES):
                foreign.add(path)
    return own, foreign


@contextmanager
def x_display():
    """Yields the name of a new display. Without -noreset, the end of one client would drop another that is connecting."""
    with subprocess.Popen(["Xvfb", "-displayfd", "1", "-noreset", "-screen", "0", "1440x900x24", "-nolisten", "tcp"], text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as server:
        try:
            yield ":" + server.stdout.readline().strip()
        finally:
            server.terminate()


def shows_window(display):
    search = ["xdotool", "search", "--onlyvisible", "--class", "ringmaster"]
    return subprocess.run(search, env=os.environ | {"DISPLAY": display}, stdout=subprocess.DEVNULL).returncode == 0
