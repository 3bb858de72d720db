# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes that make only the system calls of a PUT; see ../bare_ring."""

from pathlib import Path

import servers


class BareRing:
    def __init__(self, programs: Path, folder: Path, size: int) -> None:
        self.program = servers.program(programs / "bare_ring", "build it with ninja bare_ring")
        self.folder = folder / f"bare{size}"
        self.size = size
        self.port = servers.free_ports(1)[0]
        self.process: servers.Process | None = None

    def start(self) -> None:
        command = [self.program, str(self.port), str(self.size), str(self.folder)]
        self.process = servers.Process("bare_ring", command, self.folder)
        self.process.wait_until(lambda: servers.answers(self.url()) is not None)

    def cpu_ticks(self) -> int:
        if not self.process:
            return 0
        first = self.process.pid
        others = Path(f"/proc/{first}/task/{first}/children").read_text().split()
        return sum(servers.ticks_of(int(pid)) for pid in [first, *others])

    def stop(self) -> None:
        if self.process:
            self.process.stop()

    def url(self) -> str:
        return f"http://{servers.LOOPBACK}:{self.port}"

    def put(self) -> str:
        return str(servers.http_request("PUT", "/{key}", self.port, servers.VALUE))
