# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clang-tidy on chosen files, with the compile commands of a GCC build that is configured but need not be built."""

import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

# The checks are chosen for version 14, which Debian 13 does not have.
PROGRAM = "clang-tidy-14" if shutil.which("clang-tidy-14") else "clang-tidy"
INCLUDE = re.compile(r'^#include "([^"]+)"', re.MULTILINE)
DIAGNOSTIC = re.compile(r"^(?:(\S+?):\d+:\d+: )?(?:warning|error|fatal error): ", re.MULTILINE)


@dataclass
class Unit:
    """Files that are parsed together. Nearly all of a unit's time goes into the headers of Qt, so few units are fast."""

    files: list[Path]
    flags: list[str]


def includes_of(file: Path) -> list[str]:
    return INCLUDE.findall(file.read_text())


def flags_of(command: str) -> list[str]:
    """Keeps what decides the meaning of the code. clang knows neither GCC's warnings nor its precompiled headers."""
    words = shlex.split(command)
    return [word for before, word in zip(words, words[1:])
            if word.startswith(("-D", "-I", "-isystem", "-std=", "-fPIC")) or before == "-isystem"]


def units_of_build(build: Path) -> list[Unit]:
    units = []
    for entry in json.loads((build / "compile_commands.json").read_text()):
        file = Path(entry["file"])
        files = [Path(path) for path in includes_of(file)] if file.parent.name == "Unity" else [file]
        units.append(Unit([each.resolve() for each in files], flags_of(entry["command"])))
    return units


def plan(root: Path, build: Path, files: set[Path]) -> list[Unit]:
    """Returns units that cover the files. Sources that the build compiles together stay together."""
    built = units_of_build(build)
    left = set(files)
    units = []
    for unit in built:
        if chosen := [file for file in unit.files if file in left]:
            units.append(Unit(chosen, unit.flags))
            left -= set(chosen)
    left -= {root / name for unit in units for file in unit.files for name in includes_of(file)}
    # What is left are headers that no chosen source includes, and sources that this build leaves out.
    for file in sorted(left):
        nearest = max(built, key=lambda unit: len(Path(os.path.commonpath([file, unit.files[0]])).parts))
        units.append(Unit([file], nearest.flags))
    return units


def findings_in(output: str, files: set[Path]) -> list[str]:
    """Returns the diagnostics of the files, with their notes, and those that keep clang-tidy from seeing the code."""
    starts = list(DIAGNOSTIC.finditer(output))
    ends = [match.start() for match in starts[1:]] + [len(output)]
    return [output[match.start():end].rstrip() for match, end in zip(starts, ends)
            if not match[1] or Path(match[1]).resolve() in files or "file not found" in output[match.start():end]]


def check_unit(root: Path, unit: Unit, files: set[Path]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        # The output of moc is not ours to check, so an empty file stands in for it.
        for name in (name for file in unit.files for name in includes_of(file) if name.endswith(".moc")):
            Path(folder, name).touch()
        main = unit.files[0]
        if len(unit.files) > 1 or main.suffix == ".h":
            main = Path(folder, "unit.cpp")
            main.write_text("".join(f'#include "{file}"\n' for file in unit.files))
        done = subprocess.run([PROGRAM, "--quiet", f"--config-file={root / '.clang-tidy'}", str(main), "--",
                               f"-I{folder}", *unit.flags, "-w", "-ferror-limit=0"], capture_output=True, text=True)
    if done.returncode < 0 or (done.returncode != 0 and not DIAGNOSTIC.search(done.stdout)):
        return [f"clang-tidy failed on {unit.files[0]}:\n{done.stderr}"]
    return findings_in(done.stdout, files)


def check(root: Path, build: Path, paths: list[Path]) -> list[str]:
    """Returns each finding in the files once. Findings in the headers that they include do not count."""
    files = set(paths)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        results = pool.map(lambda unit: check_unit(root, unit, files), plan(root, build, files))
    return list(dict.fromkeys(finding for result in results for finding in result))
