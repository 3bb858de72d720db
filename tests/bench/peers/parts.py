# SPDX-License-Identifier: GPL-3.0-or-later
"""What the parts of table.py share: the run that starts and measures their servers, and the cells of their rows."""

import argparse
import contextlib
import dataclasses
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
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
Side = tuple[Any, measures.Load]  # a server and its load
Part = Callable[["Run", contextlib.ExitStack], Iterator[Row]]  # The stack ends the part's servers.

NO_FIGURE = "none: a round had errors or no answers"


@dataclasses.dataclass
class Run:
    options: argparse.Namespace
    folder: Path
    builds: dict[str, Path]  # the folders of the programs, by the title of their column
    charted: dict[str, ratios.Ratio] = dataclasses.field(default_factory=dict)  # for --chart, by the title of the bar

    def start(self, stack: contextlib.ExitStack, make: Callable[[Path, Path], Any]) -> dict[str, Any]:
        """A server for each build. make gets its programs and a folder."""
        return {build: stack.enter_context(servers.running(make(programs, self.folder / build)))
                for build, programs in self.builds.items()}

    def filled(self, stack: contextlib.ExitStack, keys: int, index: str | None = ranges.ALL_KEYS, size: int = 3) -> Any:
        """Without an index, the nodes are of the earlier build."""
        programs = self.options.before if index is None else self.options.bin
        return self.serve(stack, lambda folder: ranges.FilledRing(programs, folder, keys, index, size))

    def serve(self, stack: contextlib.ExitStack, make: Callable[[Path], Any]) -> Any:
        """Starts a server in a new folder, which the stack removes."""
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(dir=self.folder)))
        return stack.enter_context(servers.running(make(folder)))

    def ring(self, stack: contextlib.ExitStack, options: Sequence[str] = (), size: int = 3) -> Any:
        """Starts empty nodes of this build."""
        arguments = ["--replicas", str(size), *options]
        return self.serve(stack, lambda folder: servers.Ring(self.options.bin, folder, options=arguments, size=size))

    def compare(self, title: str, ours: Side, theirs: Side) -> tuple[load.Series, load.Series]:
        """Measures two sides in turns. They may have the same server."""
        series = self.measure({title: {"first": ours[1], "second": theirs[1]}}, {"first": ours[0], "second": theirs[0]})[title]
        return series["first"], series["second"]

    def measure(self, loads: Mapping[str, Mapping[str, measures.Load]], running: Mapping[str, Any]) -> Results:
        """loads: by their name, then by that of the server."""
        chosen = [Measure(f"{name}, {server}", f"{name}, {server}", server, run)
                  for name, runs in loads.items() for server, run in runs.items()]
        series = harness.run_rounds(chosen, running, self.options)
        return {name: {server: series[f"{name}, {server}"] for server in runs} for name, runs in loads.items()}


def ratio_cell(ours: load.Series, theirs: load.Series, field: str = "per_second", decimals: int = 0) -> str:
    if not (ours.counts() and theirs.counts()):
        return NO_FIGURE
    ratio = ratios.ratio_of(ours.values(field), theirs.values(field))
    return f"{ratio.text()}; {spaced(ours.median(field), decimals)} ÷ {spaced(theirs.median(field), decimals)}"


def quotient_cell(ours: float, theirs: float, decimals: int = 0) -> str:
    """For figures that are measured once."""
    return f"{ours / theirs:.2f} ×; {spaced(ours, decimals)} ÷ {spaced(theirs, decimals)}"


def spaced(number: float, decimals: int = 0) -> str:
    return f"{number:,.{decimals}f}".replace(",", " ")
