# SPDX-License-Identifier: GPL-3.0-or-later
"""Single nodes that must read most keys from the disk, and the loads on them."""

import os
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import big
import load
import page_cache
import servers

CLIENTS = 16
VALUE = "v" * 1000


class ColdNode(servers.Ring):
    """Starts with its keys in segments, and with an empty cache of 8 MiB."""

    def __init__(self, programs: Path, folder: Path, name: str, keys: int) -> None:
        super().__init__(programs, folder, name, ["--replicas", "1", "--cache-mb", "8"], size=1)
        self.programs = programs
        self.keys = keys

    def start(self) -> None:
        super().start()
        big.ringctl(self.programs, self, "cluster", "finalize", "--yes")
        file = self.folder / "keys.tsv"
        with file.open("w") as to:
            to.writelines(f"{load.filled_key(number)}\t{VALUE}\n" for number in range(self.keys))
        big.ringctl(self.programs, self, "import", str(file), "--format", "tsv")
        file.unlink()
        self.restart_last()
        servers.wait_until_idle(self, most_seconds=30)

    def run_load(self, request: str, keys: int, seconds: int, clients: int) -> load.Sample:
        sample: load.Sample = load.run(self.url(), request, "random", load.FILLED, keys, seconds, clients)
        return sample

    def read(self, seconds: int, clients: int) -> load.Sample:
        return self.run_load(self.get(1), self.keys, seconds, clients)

    def overwrite(self, seconds: int, clients: int) -> load.Sample:
        request = servers.http_request("PUT", "/api/v1/kv/{key}", self.http[0], VALUE, "If-Match: *\r\n")
        return self.run_load(request, self.keys, seconds, clients)

    def read_cached_key(self, seconds: int) -> load.Sample:
        """One client reads one key, while CLIENTS others read all keys."""
        with ThreadPoolExecutor(1) as pool:
            others = pool.submit(self.read, seconds, CLIENTS)
            sample = self.run_load(self.get(1), 1, seconds, 1)
            sample.errors += others.result().errors
        return sample


class SlowDiskNode(ColdNode):
    """Each pread takes 1 ms; see ../slow_pread."""

    def __init__(self, programs: Path, folder: Path) -> None:
        super().__init__(programs, folder, "slow-disk", keys=100_000)
        self.flag = self.folder / "slow"
        library = servers.program(servers.PLAIN / "slow_pread.so", "build it with ninja slow_pread")
        self.environment = {**os.environ, "LD_PRELOAD": library, "SLOW_PREAD_FLAG": str(self.flag)}

    def start(self) -> None:
        super().start()
        self.flag.touch()

    def stop(self) -> None:
        self.flag.unlink(missing_ok=True)
        super().stop()


class SmallMemoryNode(ColdNode):
    """Its page cache and its heap share a cgroup of LIMIT_BYTES, so it reads the real disk."""

    LIMIT_BYTES = 160_000_000

    def __init__(self, programs: Path, folder: Path, cgroup: Path) -> None:
        super().__init__(programs, folder, "small-memory", keys=400_000)
        self.cgroup = cgroup
        self.database = self.folder / "n1/ringmaster.db"
        self.reads = 0.0
        self.bytes_from_disk = 0

    def start(self) -> None:
        super().start()
        self.cgroup.write_text(str(self.processes()[0].pid))
        page_cache.evict(self.database)

    def read(self, seconds: int, clients: int) -> load.Sample:
        pid = self.processes()[0].pid
        before = page_cache.bytes_from_disk(pid)
        sample = super().read(seconds, clients)
        self.bytes_from_disk += page_cache.bytes_from_disk(pid) - before
        self.reads += sample.per_second * seconds
        return sample
