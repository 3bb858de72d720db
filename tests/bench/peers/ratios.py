# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares two measures round by round. The speed of a shared machine varies less within a round than within a run."""

import math
import statistics
from collections.abc import Sequence
from dataclasses import dataclass

SIGNIFICANCE = 0.1  # an interval misses the true median with at most this probability


@dataclass(frozen=True)
class Ratio:
    median: float
    interval: tuple[float, float] | None  # none with fewer than five rounds

    def text(self) -> str:
        return f"{self.median:.2f} ×" + (f" ({self.interval[0]:.2f} to {self.interval[1]:.2f})" if self.interval else "")

    def verdict(self, target: float, *, is_minimum: bool) -> str:
        is_met = self.median >= target if is_minimum else self.median <= target
        is_clear = self.interval is not None and not self.interval[0] <= target <= self.interval[1]
        return ("met" if is_met else "**not met**") + ("" if is_clear else ", may be noise")


def ratio_of(ours: Sequence[float], theirs: Sequence[float]) -> Ratio:
    """The interval assumes no distribution: each round falls on either side of the true median like a coin."""
    ratios = sorted(one / other for one, other in zip(ours, theirs, strict=True))
    rounds = len(ratios)
    interval = None
    chance = 0.0
    for outside in range(rounds // 2):
        chance += 2 * math.comb(rounds, outside) / 2**rounds
        if chance <= SIGNIFICANCE:
            interval = (ratios[outside], ratios[-1 - outside])
    return Ratio(statistics.median(ratios), interval)
