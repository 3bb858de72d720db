# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis, and loads over its protocol: 64 connections that send 16 commands at a time."""

import csv
import io
import re
import selectors
import socket
import subprocess
import time

import load
import servers

PIPELINE = 16
WAIT = "WAIT 1 1000"


class Redis:
    """One redis-server that keeps nothing on disk, or a pair that does: both sync every turn of their loop."""

    def __init__(self, folder, is_durable=False):
        self.program = servers.program("redis-server", "install redis-server")
        self.is_durable = is_durable
        self.folder = folder / ("redis-durable" if is_durable else "redis")
        self.ports = servers.free_ports(2 if is_durable else 1)
        self.processes = []

    def start(self):
        for port in self.ports:
            folder = self.folder / str(port)
            folder.mkdir(parents=True)
            command = [self.program, "--bind", servers.LOOPBACK, "--port", str(port), "--dir", str(folder),
                       "--save", ""]
            if self.is_durable:
                command += ["--appendonly", "yes", "--appendfsync", "always"]
            if port != self.ports[0]:
                command += ["--replicaof", servers.LOOPBACK, str(self.ports[0])]
            self.processes.append(servers.Process(f"redis-{port}", command, folder))
        self.processes[-1].wait_until(self.is_ready)

    def is_ready(self):
        answer = ask(self.ports[0], b"INFO replication\r\n")
        return b"role:master" in answer and (not self.is_durable or b"state=online" in answer)

    def resp_port(self):
        return self.ports[0]

    def cpu_ticks(self):
        return sum(process.cpu_ticks() for process in self.processes)

    def stop(self):
        for process in self.processes:
            process.stop()


def ask(port, command):
    """The first part of the answer; empty if there is none."""
    try:
        with socket.create_connection((servers.LOOPBACK, port), timeout=2) as connection:
            connection.sendall(command)
            return connection.recv(65536)
    except OSError:
        return b""


def benchmark(port, command, keys, requests, pipeline: int = PIPELINE):
    """One run of redis-benchmark. command: the name of one of its tests, or the words of a command."""
    said = subprocess.run(
        ["redis-benchmark", "-h", servers.LOOPBACK, "-p", str(port), "-n", str(requests),
         "-r", str(keys), "-P", str(pipeline), "-c", str(load.CONNECTIONS), "-d", str(len(servers.VALUE)), "-e",
         "--csv", *(command.split() if " " in command else ["-t", command])], capture_output=True, text=True, check=False)
    rows = [row for row in csv.DictReader(io.StringIO(said.stdout)) if row.get("rps")]
    if said.returncode != 0 or len(rows) != 1:
        raise servers.ServerFailed(f"redis-benchmark failed:\n{said.stdout}{said.stderr}")
    errors = len(re.findall("Error from server", said.stdout + said.stderr))
    return load.Sample(float(rows[0]["rps"]), float(rows[0]["p50_latency_ms"]),
                       float(rows[0]["p99_latency_ms"]), errors)


def run(port, command, keys, seconds):
    """redis-benchmark is told a number of requests, not a time: a short run says how many fit."""
    probe = benchmark(port, command, keys, 20_000)
    return benchmark(port, command, keys, max(20_000, int(probe.per_second * seconds)))


class Conversation:
    """A connection that sends SETs, then the command `last`, and reads all replies before it goes on."""

    def __init__(self, port, number, tag: str, last: str):
        self.tag = tag
        self.last = last
        self.socket = socket.create_connection((servers.LOOPBACK, port))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.number = number
        self.turns = 0
        self.replies = 0
        self.errors = 0
        self.began = 0.0

    def send(self):
        self.turns += 1
        first = (self.number * 1_000_000 + self.turns) * PIPELINE
        sets = "".join(f"SET {self.tag}:{first + i:015} {servers.VALUE}\r\n" for i in range(PIPELINE - 1))
        self.replies = 0
        self.began = time.monotonic()
        self.socket.sendall((sets + self.last + "\r\n").encode())

    def receive(self):
        """True when all replies are there."""
        data = self.socket.recv(65536)
        if not data:
            raise servers.ServerFailed("redis-server closed a connection")
        self.replies += data.count(b"\n")
        self.errors += data.count(b"-") + data.count(b":0")
        return self.replies == PIPELINE


def run_with_wait(port, seconds, tag: str, last: str):
    """SETs that one replica has. redis-benchmark cannot send WAIT. Runs with the same tag write the same keys."""
    took = []
    with selectors.DefaultSelector() as ready:
        talks = [Conversation(port, number, tag, last) for number in range(load.CONNECTIONS)]
        for talk in talks:
            ready.register(talk.socket, selectors.EVENT_READ, talk)
            talk.send()
        began = time.monotonic()
        while time.monotonic() < began + seconds:
            for key, _ in ready.select(1):
                if key.data.receive():
                    took.append(time.monotonic() - key.data.began)
                    key.data.send()
        elapsed = time.monotonic() - began
        for talk in talks:
            talk.socket.close()
    took.sort()
    if not took:
        raise servers.ServerFailed("redis-server answered nothing")
    return load.Sample(len(took) * (PIPELINE - 1) / elapsed, took[len(took) // 2] * 1000,
                       took[len(took) * 99 // 100] * 1000, sum(talk.errors for talk in talks))
