# SPDX-License-Identifier: GPL-3.0-or-later
"""What the parts of table.py share: the run that starts and measures their servers, and the cells of their rows."""

import argparse
import contextlib
import dataclasses
import tempfile
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any

import harness
import load
import measures
import ranges
import ratios
import servers
from measures import Measure

Row = list[str]  # a title, and a cell for each build
Results = dict[str, dict[str, load.Series]]  # by the name of the load, then of the server
Part = Callable[["Run", contextlib.ExitStack], Iterator[Row]]  # The stack ends the part's servers.

NO_FIGURE = "none: a round had errors or no answers"


@dataclasses.dataclass
class Run:
    options: argparse.Namespace
    folder: Path
    builds: dict[str, Path]  # the folders of the programs, by the title of their column

    def start(self, stack: contextlib.ExitStack, make: Callable[[Path, Path], Any]) -> dict[str, Any]:
        """A server for each build. make gets its programs and a folder."""
        return {build: stack.enter_context(servers.running(make(programs, self.folder / build)))
                for build, programs in self.builds.items()}

    def filled(self, stack: contextlib.ExitStack, keys: int, index: str | None = ranges.ALL_KEYS, size: int = 3) -> Any:
        """Without an index, the nodes are of the earlier build."""
        programs = self.options.before if index is None else self.options.bin
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=self.folder)))
        return stack.enter_context(servers.running(ranges.FilledRing(programs, folder, keys, index, size)))

    def measure(self, loads: Mapping[str, Mapping[str, measures.Load]], running: Mapping[str, Any]) -> Results:
        """loads: by their name, then by that of the server."""
        chosen = [Measure(f"{name}, {server}", f"{name}, {server}", server, run)
                  for name, runs in loads.items() for server, run in runs.items()]
        series = harness.run_rounds(chosen, running, self.options)
        return {name: {server: series[f"{name}, {server}"] for server in runs} for name, runs in loads.items()}


def ratio_cell(ours: load.Series, theirs: load.Series, field: str = "per_second") -> str:
    if not (ours.counts() and theirs.counts()):
        return NO_FIGURE
    ratio = ratios.ratio_of(ours.values(field), theirs.values(field))
    return f"{ratio.text()}; {ours.median(field):,.0f} ÷ {theirs.median(field):,.0f}".replace(",", " ")
