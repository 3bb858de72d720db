# SPDX-License-Identifier: GPL-3.0-or-later
"""The bulk jobs of ringctl, each beside pipelines on the Redis port that write, read or delete the same data.

Each runs once. The figures are for one key, and the processor time includes the folds that follow.
"""

import base64
import contextlib
import json
import random
import time
from collections.abc import Callable, Iterator, Sequence

import big
import clients
import servers
import stopwatch
from parts import Run, spaced
from stopwatch import SIZES, Cost, Line

MOST_KEYS = 20_000
MOST_BYTES = 20_000_000
PIPELINE_BYTES = 2_000_000


def lines(run: Run, stack: contextlib.ExitStack, size: int) -> Iterator[Line]:
    def cost(job: Callable[[], object]) -> Cost:
        ticks, began = ring.cpu_ticks(), time.perf_counter()
        job()
        seconds = time.perf_counter() - began
        servers.wait_until_idle(ring)
        return Cost(seconds * 1e6 / count, (ring.cpu_ticks() - ticks) * 10_000 / count)

    def ringctl(*arguments: object) -> Cost:
        return cost(lambda: big.ringctl(run.options.bin, ring, *map(str, arguments)))

    def pipelined(commands: Sequence[clients.Command], expected: Sequence[object]) -> None:
        chunks = clients.chunks(commands, min(1000, PIPELINE_BYTES // size))
        clients.expect([reply for chunk in chunks for reply in client.pipeline(chunk)] == expected, str(commands[0][0]))

    count = min(run.options.keys, MOST_KEYS, MOST_BYTES // size)
    chance = random.Random(1)
    data = {f"job:{number:06}": base64.urlsafe_b64encode(chance.randbytes(size))[:size] for number in range(count)}
    records = {key: value.decode() for key, value in data.items()}
    gets = [("GET", key) for key in data]
    ring = run.ring(stack)
    client = clients.connect(stack, ring)
    source, exported, backups = (ring.folder / name for name in ("source.jsonl", "exported.jsonl", "backups"))
    source.write_text("".join(json.dumps({"key": key, "value": value}) + "\n" for key, value in records.items()))

    jobs = {("import", "SET"): ringctl("import", source)}
    yardsticks = {"GET": cost(lambda: pipelined(gets, list(data.values())))}
    jobs["export", "GET"] = ringctl("export", exported)
    found = {each["key"]: each["value"] for each in map(json.loads, exported.read_text().splitlines())}
    clients.expect(found == records, "export")
    jobs["backup", "GET"] = ringctl("backup", backups)
    jobs["delete --prefix", "DEL"] = ringctl("delete", "--prefix", "job:", "--yes")
    clients.expect(client.call("DBSIZE") == 0, "delete --prefix")
    jobs["restore --undelete", "SET"] = ringctl("restore", backups, "--undelete", "--yes")
    pipelined(gets, list(data.values()))
    yardsticks["SET"] = cost(lambda: pipelined([("SET", f"own{key}", value) for key, value in data.items()], [b"OK"] * count))
    yardsticks["DEL"] = cost(lambda: pipelined([("DEL", f"own{key}") for key in data], [1] * count))
    for (job, yardstick), ours in jobs.items():
        yield stopwatch.line(f"`ringctl {job}`, for one of {spaced(count)} keys of {SIZES[size]} ÷ pipelined `{yardstick}`",
                             ours, yardsticks[yardstick])
