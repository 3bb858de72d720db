# SPDX-License-Identifier: GPL-3.0-or-later
"""Times every verb on three nodes without TLS beside a yardstick, to find those that cost far more than their job.

One client sends one operation at a time. A row has the wall time and the processor time of all the server's processes,
and the greater of the two ratios sorts it. A turn lasts only milliseconds, so the median of the turns mostly leaves out
the folds that writes cause later. A larger --seconds makes the turns longer.
"""

import contextlib
import functools
import shutil
from collections.abc import Callable, Iterator

import harness
import servers
import stopwatch
import verbs_of_clients
import verbs_of_http
import verbs_of_jobs
import verbs_of_redis
from parts import Row, Run
from stopwatch import SIZES, SMALL, Line
from verbs_of_http import LISTED, LISTED_KEYS, STRICT, Link


def link_to(stack: contextlib.ExitStack, ring: servers.Ring, size: int) -> Link:
    link = Link(ring, size)
    stack.callback(link.connection.close)
    return link


def key_lines(run: Run, stack: contextlib.ExitStack) -> Iterator[Line]:
    ring = run.ring(stack, ["--strict", STRICT])
    callers = verbs_of_clients.callers(stack, ring)
    for size in SIZES:
        link = link_to(stack, ring, size)
        yield from verbs_of_http.lines(run, verbs_of_http.VERBS, link, link_to(stack, ring, SMALL))
        yield from verbs_of_clients.lines(run, verbs_of_clients.CALLS, callers, link)


def listing_lines(run: Run, stack: contextlib.ExitStack) -> Iterator[Line]:
    """A listing may pass all keys of a cluster, so each size has its own nodes."""
    links: dict[int, Link] = {}
    for size in SIZES:
        ring = run.ring(stack, ["--index", LISTED, "--change-log", "64M"])
        link = links[size] = link_to(stack, ring, size)
        for number in range(LISTED_KEYS):
            link.store(f"{LISTED}{number:02}")
        callers = verbs_of_clients.callers(stack, ring)
        servers.wait_until_idle(ring)
        yield from verbs_of_http.lines(run, verbs_of_http.LISTINGS, link, links[SMALL])
        yield from verbs_of_clients.lines(run, verbs_of_clients.LISTINGS, callers, link)


GROUPS: dict[str, Callable[[Run, contextlib.ExitStack], Iterator[Line]]] = {
    "the Redis port": verbs_of_redis.lines, "keys": key_lines, "listings": listing_lines,
    **{f"bulk jobs with {name}": functools.partial(verbs_of_jobs.lines, size=size) for size, name in SIZES.items()}}


def rows(run: Run, _stack: contextlib.ExitStack) -> Iterator[Row]:
    lines = [] if shutil.which("node") else [Line(["the client for JavaScript", "none: node is not on the PATH"])]
    for name, group in GROUPS.items():
        harness.say(f"timing the verbs of {name}")
        try:
            with contextlib.ExitStack() as stack:
                for line in group(run, stack):
                    lines.append(line)
        except stopwatch.FAILURES as problem:
            lines.append(Line([f"further verbs of {name}", f"none: {' '.join(str(problem).split())}"]))
    return (line.row for line in sorted(lines, key=lambda line: -line.ratio))
