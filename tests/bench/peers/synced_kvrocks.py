# SPDX-License-Identifier: GPL-3.0-or-later
"""Kvrocks as close to three nodes with W=2 as it comes: a primary and two replicas, with TLS and a password.

This describes Kvrocks 2.14. The primary syncs each write, a replica syncs before it acknowledges, and each round trip ends
with WAIT 1. So an answered write is on two disks, as on the nodes. All other options have their defaults. These things differ:

- Only its clients use TLS, because a replica with TLS often hangs in its login. That favours Kvrocks.
- The primary alone answers a read, and a node asks a quorum. That favours Kvrocks.
- A round trip waits once for a replica, and the nodes have a quorum for each command. That favours Kvrocks.
- Its block caches may grow to several GB, and the cache of a node has at most one. That favours Kvrocks.
- It syncs the writes of one connection one by one, also in a pipeline. That favours the nodes, above all in the profiles.
- WAIT also waits for the earlier writes of other connections. That favours the nodes.
- A WAIT can miss its acknowledgement, and then lasts until the next write or for seconds. So a further client writes every
  20 ms during a load, and a WAIT ends after a second. These writes and the remaining waits favour the nodes.
"""

import contextlib
import threading
from collections.abc import Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor

import clients
import servers
from synced_redis import SyncedRedis

NUDGE_S = 0.02


class SyncedKvrocks(SyncedRedis):
    def start(self) -> None:
        plain_ports = servers.free_ports(3)
        for number, (port, plain) in enumerate(zip(self.ports, plain_ports), 1):
            folder = self.folder / f"k{number}"
            command = [self.program, "--bind", servers.LOOPBACK, "--dir", str(folder), "--log-dir", "stdout",
                       "--rocksdb.write_options.sync", "yes", "--replication-group-sync", "yes",
                       *self.port_options(number, port), "--port", str(plain), "--tls-replication", "no"]
            if number > 1:
                command += ["--slaveof", f"{servers.LOOPBACK} {plain_ports[0]}"]
            self.processes.append(servers.Process(f"kvrocks-{number}", command, folder))
            self.processes[-1].wait_until(lambda: self.has_replicas(plain_ports[0], number - 1))

    def port_options(self, number: int, port: int) -> list[str]:
        """Those of Redis, without its closed plain port."""
        return super().port_options(number, port)[2:]

    def has_replicas(self, plain_port: int, count: int) -> bool:
        try:
            with contextlib.closing(clients.RedisClient(plain_port, secret=self.password)) as client:
                return b"connected_slaves:%d" % count in client.call("INFO", "replication")
        except (OSError, clients.WrongAnswer):
            return False

    @contextlib.contextmanager
    def nudged(self) -> Iterator[None]:
        """Writes now and then, to end each WAIT that has missed its acknowledgement."""
        def write() -> None:
            while not is_over.wait(NUDGE_S):
                client.call("SET", "nudge", 1)

        is_over = threading.Event()
        with self.connect() as client, ThreadPoolExecutor(1) as thread:
            writing = thread.submit(write)
            try:
                yield
            finally:
                is_over.set()
            writing.result()

    def fill(self, commands: Iterable[clients.Command]) -> None:
        """A transaction is synced once, and not for each of its commands."""
        super().fill(command for chunk in clients.chunks(commands, 1000) for command in (("MULTI",), *chunk, ("EXEC",)))
