# SPDX-License-Identifier: GPL-3.0-or-later
"""The calls of the clients for Python and JavaScript, each beside the bare request that does the same job."""

import contextlib
import dataclasses
import importlib
import itertools
import json
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

import clients
import servers
import stopwatch
import verbs_of_http
from parts import Run
from stopwatch import SIZES, SMALL, Line, Operation, Step
from verbs_of_http import CHANGE, COUNT, GET, LISTED, LISTED_KEYS, NAMES, PAGE, PUT, RANGE, STRICT, Link

PYTHON_CLIENT = servers.BUILD.parent / "resources/clients/python"
DRIVER = Path(__file__).with_suffix(".mjs")


@dataclasses.dataclass
class Given:
    """What a call works with. verbs_of_clients.mjs gets the same."""
    key: str
    context: str
    keys: list[str]  # of a batch
    value: bytes


@dataclasses.dataclass
class Call:
    python: Callable[[Any, Given], object]  # makes the call, and says whether its result is right
    yardstick: str
    setup: str = ""  # "key" or "batch" writes these first
    is_once: bool = False
    has_sizes: bool = True


def module(name: str) -> Any:
    if str(PYTHON_CLIENT) not in sys.path:
        sys.path.append(str(PYTHON_CLIENT))
    return importlib.import_module(name)


def watch(client: Any, given: Given) -> bool:
    with module("ring_watch").watch(client, LISTED, since="oldest") as changes:
        return len(next(changes).value) == len(given.value)


def are_values(states: list[Any], count: int, given: Given) -> bool:
    return [len(state.value) for state in states] == [len(given.value)] * count


CALLS = {
    "get": Call(lambda client, given: are_values([client.get(given.key)], 1, given), GET, "key"),
    "set": Call(lambda client, given: bool(client.set(given.key, given.value).context), PUT, "key"),
    "put": Call(lambda client, given: bool(client.put(given.key, given.value).context), PUT, is_once=True),
    "put with a context": Call(lambda client, given: bool(client.put(given.key, given.value, given.context).context),
                               PUT, "key", is_once=True),
    "delete": Call(lambda client, given: bool(client.delete(given.key).context), PUT, "key", is_once=True),
    "update": Call(lambda client, given: client.update(given.key, lambda _: given.value) is given.value, PUT, "key"),
    "batch of gets, for each": Call(lambda client, given: are_values(
        client.batch({"op": "get", "key": key} for key in given.keys), len(given.keys), given), "one get of a batch", "batch"),
    "batch of puts, for each": Call(lambda client, given: len(client.batch(
        {"op": "put", "key": key, "value": given.value} for key in given.keys)) == len(given.keys), "one put of a batch",
        is_once=True),
    "increment": Call(lambda client, given: client.increment(STRICT + given.key) > 0, "increment of a strict key",
                      has_sizes=False),
    "add to a counter": Call(lambda client, given: client.add_to_counter(given.key) > 0, PUT, has_sizes=False),
    "update of a set": Call(lambda client, given: client.update_set(given.key, add=["new"]) is None, PUT, has_sizes=False),
    "update of a map": Call(lambda client, given: client.update_map(given.key, add={"n": 1}) is None, PUT, has_sizes=False)}
LISTINGS = {
    "range, for each item": Call(lambda client, given: are_values([state for _, state in client.range(LISTED, limit=PAGE)],
                                                                  PAGE, given), RANGE),
    "keys": Call(lambda client, _: len(list(client.keys(LISTED))) == LISTED_KEYS, NAMES),
    "count": Call(lambda client, _: client.count(LISTED) == LISTED_KEYS, COUNT),
    "watch from its start to the oldest change": Call(watch, CHANGE, has_sizes=False)}

Caller = Callable[[str, Call, Link, Given], Step]


def python_caller(stack: contextlib.ExitStack, ring: servers.Ring) -> Caller:
    def step(name: str, call: Call, link: Link, given: Given) -> Step:
        def act() -> object:
            given.value = next(values)
            try:
                return call.python(client, given)
            except ring_client.RingError as error:
                raise clients.WrongAnswer(f"{name} has failed: {error}") from error

        values = itertools.cycle(link.values)
        return Step(act, bool)

    ring_client = module("ring_client")
    client = stack.enter_context(ring_client.Client(ring.url()))
    return step


def javascript_caller(stack: contextlib.ExitStack, ring: servers.Ring, node: str) -> Caller:
    """The driver times each call itself, so the pipe to it does not count."""
    def step(name: str, _call: Call, link: Link, given: Given) -> Step:
        def act() -> Any:
            assert driver.stdin and driver.stdout
            print(json.dumps([name, link.size, {"key": given.key, "context": given.context, "keys": given.keys}]),
                  file=driver.stdin, flush=True)
            return json.loads(driver.stdout.readline())

        return Step(act, lambda answer: answer["result"] is True, own_seconds=lambda answer: float(answer["seconds"]))

    driver = stack.enter_context(subprocess.Popen([node, DRIVER, ring.url(), STRICT, LISTED, str(LISTED_KEYS), str(PAGE)],
                                                  stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
    stack.callback(driver.kill)
    return step


def callers(stack: contextlib.ExitStack, ring: servers.Ring) -> dict[str, Caller]:
    node = shutil.which("node")
    return {"Python": python_caller(stack, ring)} | ({"JavaScript": javascript_caller(stack, ring, node)} if node else {})


def operation(caller: Caller, name: str, call: Call, link: Link) -> Operation:
    def prepare(key: str) -> Step:
        context = link.store(key) if call.setup == "key" else ""
        keys = verbs_of_http.batch_keys(link, key, exist=call.setup == "batch") if name.startswith("batch") else []
        step = caller(name, call, link, Given(key, context, keys, link.values[0]))
        return dataclasses.replace(step, keys=PAGE if call.yardstick == RANGE else len(keys) or 1)

    return Operation(link.ring, prepare, call.is_once)


def lines(run: Run, calls: Mapping[str, Call], by_language: Mapping[str, Caller], link: Link) -> Iterator[Line]:
    yardsticks = verbs_of_http.VERBS | verbs_of_http.LISTINGS
    for (language, caller), (name, call) in itertools.product(by_language.items(), calls.items()):
        if call.has_sizes or link.size == SMALL:
            title = f"{language} {name}{f', {SIZES[link.size]}' if call.has_sizes else ''} ÷ HTTP {call.yardstick}"
            yield stopwatch.compare(run, title, operation(caller, name, call, link), yardsticks[call.yardstick].on(link))
