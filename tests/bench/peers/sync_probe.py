# SPDX-License-Identifier: GPL-3.0-or-later
"""Times a plain fdatasync beside a load, which shows how much of the load's tail is the disk's."""

import os
import threading
import time
from pathlib import Path

INTERVAL = 0.005


class SyncProbe(threading.Thread):
    """Overwrites and syncs 4 KiB at a steady rate. As in the load, a sync counts from the time at which it was due."""

    def __init__(self, folder: Path) -> None:
        super().__init__(daemon=True)
        self.file = folder / "sync-probe"
        self.ending = threading.Event()
        self.seconds: list[float] = []

    def run(self) -> None:
        with self.file.open("wb") as file:
            due = time.monotonic()
            while not self.ending.wait(max(0.0, due - time.monotonic())):
                os.pwrite(file.fileno(), bytes(4096), 0)
                os.fdatasync(file.fileno())
                self.seconds.append(time.monotonic() - due)
                due += INTERVAL

    def end(self) -> float:
        """Returns the p99.9 in milliseconds."""
        self.ending.set()
        self.join()
        return 1000 * sorted(self.seconds)[len(self.seconds) * 999 // 1000]
