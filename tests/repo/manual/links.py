#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds references in Markdown files that lead nowhere. Needs no git and no network.

Usage: links.py FOLDER    prints the broken links of the pages in FOLDER; exit code 1 if there are any
"""

import os
import re
import sys
from collections import Counter
from pathlib import Path
from typing import Iterator
from urllib.parse import unquote

FENCED_CODE = re.compile(r"^ *```.*?^ *``` *$", re.MULTILINE | re.DOTALL)
INLINE_CODE = re.compile(r"(?<!`)(`+)(?!`)((?:[^\n]|\n(?!\n))+?)(?<!`)\1(?!`)")
LINK = re.compile(r"\]\(([^)\s]+)[^)]*\)|^\[[^\]]+\]: +(\S+)|\b(?:src|href)=\"([^\"]+)\"", re.MULTILINE)
HEADING = re.compile(r"^#+ +(.*)$", re.MULTILINE)
REPOSITORY_PATH = re.compile(r"(?<![\w/.~-])(?:\./)?((?:nodecore|ui|app|tests|packaging|resources)/[\w./@*<>-]*)")
# The rest of a path from a part such as <name>, COMMIT, TOUR.txt or "...".
PLACEHOLDER = re.compile(r"/(?:[^/]*<|\.\.\.|(?!README)[A-Z]+(?:[/._]|$)).*")


def pages_in(root: Path) -> list[Path]:
    pages: list[Path] = []
    for folder, folders, files in os.walk(root):
        if Path(folder) == root:
            folders[:] = [name for name in folders if name != ".git" and not name.startswith("build")]
        pages += [Path(folder, name) for name in files if name.endswith(".md")]
    return sorted(pages)


def without(pattern: re.Pattern[str], text: str) -> str:
    """Keeps the numbers of the lines."""
    return pattern.sub(lambda match: "\n" * match[0].count("\n"), text)


def prose_of(page: Path) -> str:
    return without(FENCED_CODE, page.read_text(encoding="utf-8"))


def line_of(match: re.Match[str]) -> int:
    return match.string.count("\n", 0, match.start()) + 1


def anchors_of(page: Path) -> set[str]:
    """The anchors that GitHub gives the headings."""
    anchors = set()
    seen: Counter[str] = Counter()
    for heading in HEADING.findall(prose_of(page)):
        text = re.sub(r"\]\([^)]*\)", "", heading.strip().lower())
        anchor = re.sub(r"[^\w -]", "", text).replace(" ", "-")
        anchors.add(f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor)
        seen[anchor] += 1
    return anchors


def links_of(page: Path) -> Iterator[tuple[int, str]]:
    """The line and the target of each link and picture, except those with a scheme such as https."""
    for match in LINK.finditer(without(INLINE_CODE, prose_of(page))):
        link = match[1] or match[2] or match[3]
        if not re.match(r"[a-z]+:", link):
            yield line_of(match), link


def file_of(page: Path, link: str) -> Path:
    path = unquote(link.partition("#")[0])
    return Path(os.path.normpath(page.parent / path)) if path else page


def broken_links(root: Path) -> list[str]:
    problems = []
    for page in pages_in(root):
        for line, link in links_of(page):
            file, anchor = file_of(page, link), link.partition("#")[2]
            if not file.is_relative_to(root) or not file.exists():
                problems.append(f"{page.relative_to(root)}:{line}: no such file: {link}")
            elif anchor and file.suffix == ".md" and anchor not in anchors_of(file):
                problems.append(f"{page.relative_to(root)}:{line}: no such heading: {link}")
    return problems


def unreachable_pages(index: Path) -> list[str]:
    """The pages in the folder of the index to which no chain of links within that folder leads."""
    unseen = set(pages_in(index.parent)) - {index}
    waiting = [index]
    while waiting:
        page = waiting.pop()
        found = unseen & {file_of(page, link) for _, link in links_of(page)}
        unseen -= found
        waiting += found
    return sorted(str(page.relative_to(index.parent)) for page in unseen)


def missing_paths(root: Path) -> list[str]:
    """Paths of the repository in backticks. A path may have wildcards and placeholders, and may lack its suffix."""
    problems = []
    for page in pages_in(root):
        for code in INLINE_CODE.finditer(prose_of(page)):
            for path in REPOSITORY_PATH.findall(code[2]):
                pattern = PLACEHOLDER.sub("", path).rstrip("/.")
                if not any(root.glob(pattern)) and not any(root.glob(pattern + ".*")):
                    problems.append(f"{page.relative_to(root)}:{line_of(code)}: no such path: {path}")
    return problems


def missing_tests(page: Path, tests: Path) -> list[str]:
    """Names in backticks, such as chaos_test, that no file below the folder has."""
    names = re.findall(r"`(\w+_test)`", prose_of(page))
    return sorted(set(names) - {file.stem for file in tests.rglob("*_test*")})


if __name__ == "__main__":
    if len(sys.argv) != 2 or not pages_in(Path(sys.argv[1])):
        sys.exit(__doc__)
    sys.exit("\n".join(broken_links(Path(sys.argv[1]).resolve())) or 0)
