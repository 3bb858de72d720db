# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clang-tidy on chosen files, with the compile commands of a build that is configured but need not be built."""

import hashlib
import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from ctypes.util import find_library
from dataclasses import dataclass, field
from pathlib import Path

# From version 21 on, the checks skip the system's headers, which halves their time.
PROGRAM = "clang-tidy-22"
# An empty file for each unit that has passed, named by fingerprint().
PASSED = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "ringmaster/clang-tidy"
# As for the compiler: see packaging/cmake/compiler.cmake.
ALLOCATOR = {"LD_PRELOAD": find_library("jemalloc") or "", "MALLOC_CONF": "thp:always"}
MERGE_SOURCES = Path(__file__).resolve().parents[1] / "cmake/merge_sources"
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
DIAGNOSTIC = re.compile(r"^(?:(\S+?):\d+:\d+: )?(?:warning|error|fatal error): ", re.MULTILINE)


@dataclass
class Unit:
    """Files that are parsed together. Nearly all of a unit's time goes into the headers of Qt, so few units are fast."""

    files: list[Path]
    flags: list[str]
    suites: dict[Path, str] = field(default_factory=dict)  # the namespace of each file that is a test suite


def includes_of(file: Path) -> list[str]:
    return INCLUDE.findall(file.read_text())


def flags_of(command: str) -> list[str]:
    """Keeps what decides the meaning of the code. Warnings and precompiled headers belong to the build's compiler."""
    words = shlex.split(command)
    return [word for before, word in zip(words, words[1:])
            if word.startswith(("-D", "-I", "-isystem", "-std=", "-fPIC", "--gcc-install-dir=")) or before == "-isystem"]


def units_of_build(root: Path, build: Path) -> list[Unit]:
    units = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        file = Path(entry["file"])
        if file.name == "unit.cxx":
            lines = [line.partition(" ") for line in file.with_name("sources.txt").read_text().splitlines()]
            units.append(Unit([root / path for path, _, _ in lines], flags_of(entry["command"]),
                              {root / path: suite for path, _, suite in lines if suite}))
        else:
            units.append(Unit([file.resolve()], flags_of(entry["command"])))
    return units


def plan(root: Path, build: Path, files: set[Path]) -> list[Unit]:
    """Returns units that cover the files. Files that the build compiles together stay together."""
    built = units_of_build(root, build)
    left = set(files)
    units = []
    for unit in built:
        if chosen := [file for file in unit.files if file in left]:
            units.append(Unit(chosen, unit.flags, unit.suites))
            left -= set(chosen)
    left -= {file for unit in units for file in files_read_by(root, unit)}
    # What is left are headers of tests that no chosen source includes, and sources that this build leaves out.
    for file in sorted(left):
        nearest = max(built, key=lambda unit: (max(shared_depth(file, other) for other in unit.files), len(unit.flags)))
        units.append(Unit([file], nearest.flags))
    return units


def shared_depth(first: Path, second: Path) -> int:
    return len(Path(os.path.commonpath([first, second])).parts)


def write_unit(root: Path, unit: Unit, main: Path) -> list[str]:
    """Merges the files as the build does, but pastes the sources in, because some checks see only the main file.

    Returns the origin of each line, as "FILE:LINE".
    """
    sources = {os.path.relpath(file, root): file for file in unit.files}
    main.with_name("sources.txt").write_text("".join(f"{name} {unit.suites.get(file, '')}\n" for name, file in sources.items()))
    # The output of moc is not ours to check, so `true` stands in for moc.
    subprocess.run([MERGE_SOURCES, "true", main.parent], cwd=root, check=True)
    headers = [f'#include "{file}"' for file in unit.files if file.suffix == ".h"]
    lines = []
    for line in main.read_text().splitlines() + headers:
        if (included := INCLUDE.match(line)) and included[1].endswith(".cpp"):
            file = sources[included[1]]
            lines += [(text, f"{file}:{number}") for number, text in enumerate(file.read_text().split("\n"), 1)]
        else:
            lines.append((line, f"{main}:{len(lines) + 1}"))
    main.write_text("".join(f"{text}\n" for text, _ in lines))
    return [origin for _, origin in lines]


def findings_in(output: str, files: set[Path]) -> list[str]:
    """Returns the diagnostics of the files, with their notes, and those that keep clang-tidy from seeing the code."""
    starts = list(DIAGNOSTIC.finditer(output))
    ends = [match.start() for match in starts[1:]] + [len(output)]
    return [output[match.start():end].rstrip() for match, end in zip(starts, ends)
            if not match[1] or Path(match[1]).resolve() in files or "file not found" in output[match.start():end]]


def check_unit(root: Path, unit: Unit, files: set[Path]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        main = Path(folder, "unit.cxx")
        origins = write_unit(root, unit, main)
        done = subprocess.run([PROGRAM, "--quiet", f"--config-file={root / '.clang-tidy'}", str(main), "--",
                               f"-I{folder}", *unit.flags, "-w", "-ferror-limit=0"],
                              env={**os.environ, **ALLOCATOR}, capture_output=True, text=True)
    if done.returncode < 0 or (done.returncode != 0 and not DIAGNOSTIC.search(done.stdout)):
        return [f"clang-tidy failed on {unit.files[0]}:\n{done.stderr}"]
    output = re.sub(re.escape(str(main)) + r":(\d+)", lambda place: origins[int(place[1]) - 1], done.stdout)
    return findings_in(output, files)


def files_read_by(root: Path, unit: Unit) -> set[Path]:
    """Returns the unit's files and the project's headers that they include, directly or not."""
    found: set[Path] = set()
    waiting = list(unit.files)
    while waiting:
        file = waiting.pop()
        if file not in found and file.is_file():
            found.add(file)
            waiting += [folder / name for name in includes_of(file) for folder in (root, file.parent)]
    return found


def fingerprint(root: Path, unit: Unit, files: set[Path]) -> str:
    """Covers what decides the unit's findings, and is the same in every clone. An upgrade changes the system's times."""
    system = [shutil.which(PROGRAM) or PROGRAM, *(flag for flag in unit.flags if flag.startswith("/usr/include/"))]
    sources = [Path(__file__), MERGE_SOURCES, root / ".clang-tidy", *sorted(files_read_by(root, unit))]
    facts = [unit, [os.path.getmtime(path) for path in system],
             [(file, file in files, hashlib.sha256(file.read_bytes()).hexdigest()) for file in sources]]
    return hashlib.sha256(repr(facts).replace(str(root), "").encode()).hexdigest()


def check_unless_passed(root: Path, unit: Unit, files: set[Path]) -> list[str]:
    mark = PASSED / fingerprint(root, unit, files)
    if mark.exists():
        return []
    findings = check_unit(root, unit, files)
    if not findings and mark.name == fingerprint(root, unit, files):  # nobody has edited a file meanwhile
        PASSED.mkdir(parents=True, exist_ok=True)
        mark.touch()
    return findings


def check(root: Path, build: Path, paths: list[Path]) -> list[str]:
    """Returns each finding in the files once. Findings in the headers that they include do not count."""
    files = set(paths)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        results = pool.map(lambda unit: check_unless_passed(root, unit, files), plan(root, build, files))
    return list(dict.fromkeys(finding for result in results for finding in result))
