# SPDX-License-Identifier: GPL-3.0-or-later
"""Times single operations beside their yardsticks, for the part verbs."""

import base64
import dataclasses
import functools
import http.client
import itertools
import random
import statistics
import time
from collections.abc import Callable, Iterator
from typing import Any

import clients
import cliffs_of_collections
import harness
import servers
from parts import Row, Run, quotient_cell

SIZES = {100: "100 bytes", 10_000: "10 KB", 500_000: "500 KB"}
SMALL = min(SIZES)
TURN_S = 0.008  # of one side in one round, for each of --seconds
MOST_IN_TURN = 200
FAILURES = (servers.ServerFailed, OSError, http.client.HTTPException, ValueError, LookupError)
NAMES = (f"{number:06}" for number in itertools.count())


@functools.cache
def values(size: int) -> list[bytes]:
    """Random text. Successive writes take different values, because a store may skip what has not changed."""
    chance = random.Random(size)
    return [base64.urlsafe_b64encode(chance.randbytes(size))[:size] for _ in range(4)]


@dataclasses.dataclass
class Step:
    """An operation on a key that is ready for it. The check of its answer is not timed."""
    act: Callable[[], Any]
    is_right: Callable[[Any], bool]
    keys: int = 1  # The figures are for one of so many keys.
    own_seconds: Callable[[Any], float] | None = None  # finds the wall time in the answer of another process


@dataclasses.dataclass
class Operation:
    server: Any
    prepare: Callable[[str], Step]  # gets an unused key
    is_once: bool = False  # Each step needs another key.


@dataclasses.dataclass
class Cost:
    wall_us: float
    cpu_us: float


@dataclasses.dataclass
class Line:
    """ratio is the greater one of wall time and processor time. A line without figures sorts before all others."""
    row: Row
    ratio: float = float("inf")


def line(title: str, ours: Cost, theirs: Cost) -> Line:
    cell = f"wall {quotient_cell(ours.wall_us, theirs.wall_us)} µs, processor {quotient_cell(ours.cpu_us, theirs.cpu_us)} µs"
    return Line([title, cell], max(ours.wall_us / theirs.wall_us, ours.cpu_us / theirs.cpu_us))


def settled_us(server: Any) -> float:
    """Waits briefly for work that no answer has awaited, such as that of the third replica. Returns the processor time."""
    used = server.cpu_ticks() * 10_000
    for _ in range(25):
        time.sleep(0.002)
        before, used = used, server.cpu_ticks() * 10_000
        if used - before < 200:
            break
    return float(used)


def cost_of(server: Any, steps: list[Step]) -> Cost:
    before = settled_us(server)
    began = time.perf_counter()
    answers = [step.act() for step in steps]
    seconds = time.perf_counter() - began
    cpu_us = settled_us(server) - before
    for step, answer in zip(steps, answers):
        clients.expect(step.is_right(answer), f"the operation: {repr(answer)[:100]}")
    if own_seconds := steps[0].own_seconds:
        seconds = sum(map(own_seconds, answers))
    keys = sum(step.keys for step in steps)
    return Cost(seconds * 1e6 / keys, cpu_us / keys)


def turns(operation: Operation, seconds: float) -> Iterator[Cost]:
    """A first step warms up, and shows how many fit into a turn. Keys that are used again have different first primaries."""
    if operation.is_once:
        steps: Iterator[Step] = (operation.prepare(f"verb:{name}") for name in NAMES)
    else:
        prefix = f"verb:{next(NAMES)}:"
        keys = (cliffs_of_collections.key_of_each_node(operation.server, prefix) if isinstance(operation.server, servers.Ring)
                else [f"{prefix}{number}" for number in range(3)])
        steps = itertools.cycle([operation.prepare(key) for key in keys])
    first = next(steps)
    step_us = cost_of(operation.server, [first]).wall_us * first.keys
    count = min(MOST_IN_TURN, max(1, round(seconds * 1e6 / step_us)))
    while True:
        yield cost_of(operation.server, list(itertools.islice(steps, count)))


def compare(run: Run, title: str, ours: Operation, theirs: Operation) -> Line:
    """The two take turns. Each figure is the median of its turns."""
    sides = [turns(operation, TURN_S * run.options.seconds) for operation in (ours, theirs)]
    try:
        rounds = [[next(side) for side in sides] for _ in range(run.options.rounds)]
    except FAILURES as problem:
        harness.say(f"{title}: {problem}")
        return Line([title, f"none: {problem}"])
    return line(title, *(Cost(statistics.median(cost.wall_us for cost in costs), statistics.median(cost.cpu_us for cost in costs))
                         for costs in zip(*rounds)))
