# SPDX-License-Identifier: GPL-3.0-or-later
"""The tours of the interface. Each uses the programs as a client would, and collects facts."""

from collections.abc import Callable
from pathlib import Path

import tour_of_dialects
import tour_of_files
import tour_of_folders
import tour_of_help
import tour_of_http
import tour_of_merging
import tour_of_node
import tour_of_redis
import tour_of_ringctl
import tour_of_strict
from facts import Facts
from processes import Sandbox

TOURS: dict[str, Callable[[Sandbox, Facts], None]] = {
    "help": tour_of_help.tour, "http": tour_of_http.tour, "dialects": tour_of_dialects.tour, "redis": tour_of_redis.tour,
    "node": tour_of_node.tour, "ringctl": tour_of_ringctl.tour, "strict": tour_of_strict.tour, "files": tour_of_files.tour,
    "folders": tour_of_folders.tour, "merging": tour_of_merging.tour}
# A few fields depend on timing. A release promises the facts of all its runs; a later build has as many runs to show them.
RUNS = 3


def take(name: str, programs: Path) -> Facts:
    facts = Facts()
    with Sandbox(programs) as sandbox:
        TOURS[name](sandbox, facts)
    return facts
