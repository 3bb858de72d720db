# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a process's files out of the page cache, and measures what the disk then does."""

import contextlib
import mmap
import os
import random
import statistics
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import machine
import servers

CGROUPS = Path("/sys/fs/cgroup")


def parent_and_limit_file() -> tuple[Path, str]:
    """Where a memory cgroup can be made, and the name of its limit."""
    own = dict(line.split(":", 2)[1:] for line in Path("/proc/self/cgroup").read_text().splitlines())
    if "memory" in own:
        return CGROUPS / "memory" / own["memory"].lstrip("/"), "memory.limit_in_bytes"
    # In version 2, a group that has processes cannot limit its children. So the new group is a sibling of ours.
    return CGROUPS / Path(own[""].lstrip("/")).parent, "memory.max"


@contextlib.contextmanager
def memory_cgroup(limit_bytes: int) -> Iterator[Path]:
    """Yields the file that takes process ids. These processes must end within the context."""
    parent, limit_file = parent_and_limit_file()
    with contextlib.ExitStack() as stack:
        try:
            group = Path(tempfile.mkdtemp(prefix="ringmaster-bench-", dir=parent))
            stack.callback(group.rmdir)
            (group / limit_file).write_text(str(limit_bytes))
        except OSError as problem:
            raise servers.ServerFailed(f"A memory cgroup in {parent} needs root and the controller: {problem}") from problem
        yield group / "cgroup.procs"


def evict(file: Path) -> None:
    """A cached page counts only for the cgroup that has loaded it."""
    with file.open("rb") as opened:
        os.fsync(opened.fileno())
        os.posix_fadvise(opened.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def bytes_from_disk(pid: int) -> int:
    return int(machine.field(f"/proc/{pid}/io", "read_bytes"))


def uncached_read_ms(file: Path) -> float:
    """The median of 200 reads of a random page."""
    took = []
    pages = file.stat().st_size // mmap.PAGESIZE
    with open(os.open(file, os.O_RDONLY | os.O_DIRECT), "rb") as opened, mmap.mmap(-1, mmap.PAGESIZE) as aligned:
        for page in random.sample(range(pages), 200):
            began = time.monotonic()
            os.preadv(opened.fileno(), [aligned], page * mmap.PAGESIZE)
            took.append((time.monotonic() - began) * 1000)
    return statistics.median(took)
