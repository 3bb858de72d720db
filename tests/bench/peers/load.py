# SPDX-License-Identifier: GPL-3.0-or-later
"""Loading a server with wrk: 64 connections that are kept open, from one thread."""

import dataclasses
import itertools
import json
import pathlib
import random
import signal
import statistics
import subprocess

import servers

CONNECTIONS = 64
FILLED = "filled"  # the tag of the keys that are read
UNUSED_TAGS = (f"w{number:05}" for number in itertools.count())
SCRIPT = pathlib.Path(__file__).with_name("load.lua")


@dataclasses.dataclass
class Sample:
    """One round of one measure."""
    per_second: float
    p50_ms: float
    p99_ms: float
    errors: int
    cpu_us: float = 0.0  # processor time of all processes of the server, for each request
    requests: int = 0  # 0: the load does not count them
    disk_bytes: int = 0  # what the server has read from the disk, if the load counts that


class Series(list):
    """The rounds of one measure. With an error in any of them, or one without answers, it is no figure."""

    def values(self, field: str) -> list[float]:
        return [getattr(each, field) for each in self]

    def median(self, field="per_second"):
        return statistics.median(self.values(field))

    def errors(self):
        return sum(each.errors for each in self)

    def counts(self):
        return bool(self) and self.errors() == 0 and all(self.values("per_second"))


def tag_for(mode: str) -> str:
    return FILLED if mode in ("random", "page") else next(UNUSED_TAGS)


def filled_key(number: int) -> str:
    return f"{FILLED}{number:09}"


def run(url: str, template: str, mode: str, tag: str, keys: int, seconds: int, connections: int = CONNECTIONS) -> Sample:
    """One run of wrk; see load.lua for mode, tag and template. A fill ends as soon as it is done."""
    command = ["wrk", "--threads", "1", "--connections", str(connections), "--duration", f"{seconds}s",
               "--timeout", "10s", "--script", str(SCRIPT), url, "--", mode, tag, str(keys), template,
               str(random.getrandbits(31))]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as wrk:
        lines = []
        for line in wrk.stdout:
            lines.append(line)
            if line == "filled\n":
                wrk.send_signal(signal.SIGINT)
    if wrk.returncode != 0 or not lines or not lines[-1].startswith("{"):
        raise servers.ServerFailed(f"wrk failed on {url}:\n{''.join(lines)}")
    return sample_of(lines[-1])


def sample_of(line: str) -> Sample:
    """Reads the line that load.lua and etcd_load end with."""
    said = json.loads(line)
    return Sample(said["requests"] / (said["microseconds"] / 1e6), said["p50_ms"], said["p99_ms"],
                  said["refused"] + said["broken"], requests=said["requests"])


def fill(url, template, tag, keys):
    """Writes all keys of a tag once. Two minutes are the limit of patience, not an expectation."""
    return run(url, template, "fill", tag, keys, 120)
