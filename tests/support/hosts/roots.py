# SPDX-License-Identifier: GPL-3.0-or-later
"""The minimal Debian roots on which the test hosts run. Each is made once, and never written afterwards."""

import fcntl
import os
import shutil
import subprocess
import sys
from pathlib import Path

SUITES = {12: "bookworm", 13: "trixie"}
PASSWORD = "password-of-op"
# Beside Debian's essential packages. There is no apt, procps, curl, Python or Qt.
PACKAGES = "openssh-server,systemd,dbus,libpam-systemd,polkitd,passwd,mount"
# Raise this when the content of a root changes, so that kept roots are not used.
REVISION = 1

CUSTOMISE = f"""
useradd --create-home --shell /bin/bash op
echo op:{PASSWORD} | chpasswd
rm -f /etc/ssh/ssh_host_* /etc/resolv.conf /etc/systemd/system/timers.target.wants/*
: >/etc/machine-id
echo 'SSHD_OPTS="-E /var/log/sshd.log"' >/etc/default/ssh
for unit in getty.target console-getty.service e2scrub_reap.service ldconfig.service; do
    ln -s /dev/null /etc/systemd/system/$unit
done
"""


def folder() -> Path:
    return Path(os.environ.get("RINGMASTER_ROOTS") or Path(__file__).resolve().parents[3] / "build/roots").resolve()


def root_of(debian: int) -> Path:
    return kept_root("host", SUITES[debian], PACKAGES, CUSTOMISE)


def kept_root(kind: str, suite: str, packages: str, script: str) -> Path:
    """Makes the root from Debian's mirror if it is missing. Another process that needs it waits."""
    root = folder() / f"{kind}-{suite}-{REVISION}"
    if not root.is_dir():
        root.parent.mkdir(parents=True, exist_ok=True)
        with open(root.with_suffix(".lock"), "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if not root.is_dir():
                make(suite, root, packages, script)
    return root


def make(suite: str, root: Path, packages: str, script: str) -> None:
    print(f"Making a Debian {suite} in {root}", file=sys.stderr)
    unfinished = root.with_suffix(".new")
    shutil.rmtree(unfinished, ignore_errors=True)
    settings = subprocess.run(["apt-config", "dump"], check=True, text=True, capture_output=True).stdout.splitlines()
    proxies = [f"--aptopt={line}" for line in settings if line.startswith(("Acquire::http", "Acquire::Check-"))]
    unread = [f"--dpkgopt=path-exclude=/usr/share/{part}/*" for part in ("doc", "man", "locale", "info")]
    # The mount namespace keeps the mounts of an interrupted mmdebstrap out of the folder.
    subprocess.run(["unshare", "--mount", "mmdebstrap", "--quiet", "--mode=root", "--variant=essential",
                    f"--include={packages}", "--dpkgopt=force-unsafe-io", *unread, *proxies, suite, str(unfinished)],
                   check=True, stdin=subprocess.DEVNULL)
    subprocess.run(["chroot", str(unfinished), "sh", "-ec", script], check=True,
                   env={"PATH": "/usr/sbin:/usr/bin:/bin"})
    unfinished.rename(root)
