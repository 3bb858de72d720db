# SPDX-License-Identifier: GPL-3.0-or-later
"""Each row of a Markdown table has as many cells as its head. Viewers hide the fault: they pad a row or cut it."""

import re
import unittest
from pathlib import Path

import links

SOURCE = Path(__file__).resolve().parents[3]
TABLE = re.compile(r"(?:^ *\|.*\n?)+", re.MULTILINE)
BORDER = re.compile(r"(?<!\\)\|")  # also inside backticks


def ragged_lines(prose: str) -> list[int]:
    lines = []
    for table in TABLE.finditer(prose):
        cells = [len(BORDER.split(row.strip().removesuffix("|"))) - 1 for row in table[0].splitlines()]
        lines += [line for line, count in enumerate(cells, links.line_of(table)) if count != cells[0]]
    return lines


class Tables(unittest.TestCase):
    def test_no_page_has_a_ragged_row(self) -> None:
        self.assertEqual([f"{page.relative_to(SOURCE)}:{line}" for page in links.pages_in(SOURCE)
                          for line in ragged_lines(links.prose_of(page))], [])

    def test_finds_a_short_row_and_a_bar_in_code(self) -> None:
        self.assertEqual(ragged_lines("text\n\n| a | b |\n|---|---|\n| 1 |\n| 1 | 2 |\n| `x|y` | 2 |"), [5, 7])

    def test_a_row_needs_no_closing_bar(self) -> None:
        self.assertEqual(ragged_lines("| a | b |\n|---|---|\n| 1 | 2\n| 1 | 2 | 3\n"), [4])

    def test_accepts_empty_cells_escaped_bars_and_tables_of_other_widths(self) -> None:
        self.assertEqual(ragged_lines("| a | |\n|---|---|\n| `x\\|y` | |\n\n| a |\n|---|\n"), [])


if __name__ == "__main__":
    unittest.main()
