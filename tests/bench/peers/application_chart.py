# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the ratios of the applications as SVG: bars that begin at 1 on a logarithmic scale."""

import math
from collections.abc import Mapping

from growth_chart import COLOURS, text
from ratios import Ratio

LEFT, RIGHT, TOP, ROW = 160, 530, 44, 34


def chart(bars: Mapping[str, Ratio]) -> str:
    """The scale is symmetric, so a loss is as long as a win by the same factor."""
    extremes = [value for ratio in bars.values() for value in (ratio.median, *(ratio.interval or ()))]
    doublings = max(1, math.ceil(max(abs(math.log2(value)) for value in extremes)))
    bottom = TOP + ROW * len(bars)

    def x_of(ratio: float) -> int:
        return round((LEFT + RIGHT) / 2 + (RIGHT - LEFT) / 2 * math.log2(ratio) / doublings)

    parts = [f'<svg xmlns="http://www.w3.org/2000/svg" width="620" height="{bottom + 52}" font-family="sans-serif" '
             'font-size="13">',
             f'<rect width="620" height="{bottom + 52}" fill="white"/>',
             text(16, 24, "Requests a second of three nodes with TLS ÷ those of the peer", "start"),
             text(x_of(1) - 12, bottom + 40, "slower", "end", COLOURS[1]),
             text(x_of(1) + 12, bottom + 40, "faster", "start", COLOURS[0])]
    step = math.ceil(doublings / 4)  # More labels would overlap.
    for power in range(-(doublings // step) * step, doublings + 1, step):
        x = x_of(2.0**power)
        parts += [f'<path d="M{x} {TOP}V{bottom}" stroke="{"#ddd" if power else "#444"}"/>',
                  text(x, bottom + 18, f"1/{2**-power}" if power < 0 else str(2**power))]
    for row, (title, ratio) in enumerate(bars.items()):
        y = TOP + ROW * row + ROW // 2
        colour = COLOURS[0] if ratio.median >= 1 else COLOURS[1]
        parts += [text(16, y + 4, title, "start"), text(604, y + 4, f"{ratio.median:.2f} ×", "end", colour),
                  f'<path d="M{x_of(1)} {y}H{x_of(ratio.median)}" stroke="{colour}" stroke-width="18"/>']
        if ratio.interval:
            parts.append(f'<path d="M{x_of(ratio.interval[0])} {y}H{x_of(ratio.interval[1])}" stroke="#222"/>')
    return "\n".join([*parts, "</svg>\n"])
