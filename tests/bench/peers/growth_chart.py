# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws the processor time of an imported key against the size of the store, as SVG."""

import math

from growth import Point

LEFT, RIGHT, TOP, BOTTOM = 60, 590, 44, 260
COLOURS = ("#1f6fd0", "#c2571a")


def text(x: float, y: float, words: str, anchor: str = "middle", colour: str = "#444") -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}" fill="{colour}">{words}</text>'


def chart(series: dict[str, list[Point]]) -> str:
    sizes = sorted({point.keys for points in series.values() for point in points})
    top = 50 * math.ceil(1.1 * max(point.cpu_us for points in series.values() for point in points) / 50)

    def x_of(keys: int) -> float:
        return LEFT + 20 + (RIGHT - LEFT - 40) * math.log(keys / sizes[0]) / (math.log(sizes[-1] / sizes[0]) or 1)

    def y_of(microseconds: float) -> float:
        return BOTTOM - (BOTTOM - TOP) * microseconds / top

    parts = ['<svg xmlns="http://www.w3.org/2000/svg" width="620" height="310" font-family="sans-serif" font-size="13">',
             '<rect width="620" height="310" fill="white"/>',
             text(LEFT, 24, "Processor time of an imported key on three nodes, µs", "start"),
             text((LEFT + RIGHT) / 2, BOTTOM + 40, "million keys"),
             *(text(x_of(keys), BOTTOM + 20, f"{keys / 1e6:g}") for keys in sizes)]
    for level in range(0, top + 1, 50):
        parts += [f'<path d="M{LEFT} {y_of(level):.0f}H{RIGHT}" stroke="#ddd"/>',
                  text(LEFT - 8, y_of(level) + 4, str(level), "end")]
    for colour, (name, points) in zip(COLOURS, series.items()):
        places = [(round(x_of(point.keys)), round(y_of(point.cpu_us))) for point in points]
        line = " ".join(f"{x},{y}" for x, y in places)
        parts += [f'<polyline points="{line}" fill="none" stroke="{colour}" stroke-width="2"/>',
                  *(f'<circle cx="{x}" cy="{y}" r="3" fill="{colour}"/>' for x, y in places),
                  text(places[-1][0], places[-1][1] - 10, name, "end", colour)]
    return "\n".join([*parts, "</svg>\n"])
