# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis as close to three nodes with W=2 as it comes: a primary and two replicas, which all sync each write."""

import contextlib
import secrets
from collections.abc import Iterable
from pathlib import Path

import clients
import servers


class SyncedRedis:
    """With pki, the folder of a ClosedRing's certificates, clients and replicas use TLS and a password."""

    def __init__(self, folder: Path, pki: Path | None = None, program: str = "") -> None:
        self.program = program or servers.program("redis-server", "install redis-server")
        self.folder = folder
        self.pki = pki
        self.authority = str(pki / "ca.crt") if pki else ""
        self.password = secrets.token_hex(16) if pki else ""
        self.ports: list[int] = servers.free_ports(3)
        self.processes: list[servers.Process] = []

    def start(self) -> None:
        for number, port in enumerate(self.ports, 1):
            folder = self.folder / f"r{number}"
            # A rewrite of the log would run during the other side's turn. Leaving it out favours Redis.
            command = [self.program, "--bind", servers.LOOPBACK, "--dir", str(folder), "--save", "", "--appendonly", "yes",
                       "--appendfsync", "always", "--auto-aof-rewrite-percentage", "0", "--repl-diskless-sync-delay", "0",
                       "--client-output-buffer-limit", "replica 0 0 0", *self.port_options(number, port)]
            if number > 1:
                command += ["--replicaof", servers.LOOPBACK, str(self.ports[0])]
            self.processes.append(servers.Process(f"redis-{number}", command, folder))
        self.processes[-1].wait_until(self.is_ready)

    def port_options(self, number: int, port: int) -> list[str]:
        if not self.pki:
            return ["--port", str(port)]
        return ["--port", "0", "--tls-port", str(port), "--tls-replication", "yes", "--tls-auth-clients", "no",
                "--tls-cert-file", str(self.pki / f"n{number}.crt"), "--tls-key-file", str(self.pki / f"n{number}.key"),
                "--tls-ca-cert-file", self.authority, "--requirepass", self.password, "--masterauth", self.password]

    def connect(self) -> "contextlib.closing[clients.RedisClient]":
        return contextlib.closing(clients.RedisClient(self.ports[0], self.authority, self.password))

    def is_ready(self) -> bool:
        """A replica that is shown as online gets writes only after its first acknowledgement, so this awaits a write."""
        try:
            with self.connect() as client:
                return bool(client.pipeline([("SET", "ready", 1), ("WAIT", 2, 100)])[1] == 2)
        except (OSError, clients.WrongAnswer):
            return False

    def fill(self, commands: Iterable[clients.Command]) -> None:
        with self.connect() as client:
            client.fill(commands)
            clients.expect(client.call("WAIT", 2, 25_000) == 2, "the WAIT after a fill")

    def cpu_ticks(self) -> float:
        return float(sum(process.cpu_ticks() for process in self.processes))

    def stop(self) -> None:
        for process in self.processes:
            process.stop()
