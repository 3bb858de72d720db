# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs clang-tidy, shellcheck, flake8, mypy, eslint and tsc. Exit code 1: there are findings."""

import argparse
import re
import shutil
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

import clang_tidy
from new_files import new_files

ROOT = Path(__file__).resolve().parents[2]
# The last commit before the linters. Its files are not checked, wherever they move.
BASE = "1a3720ab"
# Below tests/, these folders hold tools beside their tests.
TOOLS_AMONG_TESTS = ("tests/bench", "tests/compat")


def runs_with(file: Path, interpreter: bytes) -> bool:
    with file.open("rb") as content:
        return re.match(rb"#!.*\b" + interpreter + rb"\b", content.readline(200)) is not None


def is_shell(file: Path) -> bool:
    return file.suffix == ".sh" or runs_with(file, rb"(ba|da)?sh")


def is_python(file: Path) -> bool:
    return file.suffix == ".py" or runs_with(file, rb"python3")


def is_test(file: Path) -> bool:
    is_tool = any(file.is_relative_to(ROOT / folder) for folder in TOOLS_AMONG_TESTS)
    return file.stem.endswith("_test") or (file.is_relative_to(ROOT / "tests") and not is_tool)


def run(program: str, files: list[Path], *options: str) -> list[str]:
    done = subprocess.run([program, *options, *map(str, files)], cwd=ROOT, text=True, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT)
    return [done.stdout.rstrip()] if done.returncode != 0 else []


def mypy(files: list[Path]) -> list[str]:
    # Each folder by itself, because two folders may have modules of one name.
    return [finding for folder in sorted({file.parent for file in files})
            for finding in run("mypy", [file for file in files if file.parent == folder])]


def eslint(files: list[Path]) -> list[str]:
    """Debian's is too old for the language, so this one comes from npm."""
    folder = ROOT / "build/eslint"
    program = folder / "node_modules/.bin/eslint"
    if not program.exists() and (failed := run("npm", [], "install", "--prefix", str(folder), "--ignore-scripts", "--no-audit",
                                               "eslint@10.17.0", "@eslint/js@10.0.1", "globals@17.16.0")):
        return failed
    return run(str(program), files, "--config", str(shutil.copy(Path(__file__).with_name("eslint.config.mjs"), folder)))


def tsc(files: list[Path]) -> list[str]:
    folder = ROOT / "build/tsc"
    program = folder / "node_modules/.bin/tsc"
    if not program.exists() and (failed := run("npm", [], "install", "--prefix", str(folder), "--ignore-scripts", "--no-audit",
                                               "typescript@7.1.2", "@types/node@26.6.13")):
        return failed
    return run(str(program), files, "--noEmit", "--strict", "--module", "nodenext", "--target", "esnext", "--types", "node",
               "--typeRoots", str(folder / "node_modules/@types"))


def passes(name: str, linter: Callable[[list[Path]], list[str]], files: list[Path]) -> bool:
    if not files:
        return True
    began = time.monotonic()
    findings = linter(files)
    for finding in findings:
        print(finding.replace(f"{ROOT}/", ""))
    print(f"{name}: {'FAILED' if findings else 'passed'}, {len(files)} files, {time.monotonic() - began:.0f} s",
          flush=True)
    return not findings


def main() -> int:
    parser = argparse.ArgumentParser(prog="packaging/lint", description=__doc__)
    parser.add_argument("files", nargs="*", type=Path, metavar="FILE", help=f"default: the files that are new since {BASE}")
    parser.add_argument("--build", type=Path, required=True, help="a configured build folder; default: build/release")
    parser.add_argument("--list", action="store_true", help="print the files instead of checking them")
    options = parser.parse_args()
    if missing := [str(file) for file in options.files if not file.is_file()]:
        parser.error(f"not a file: {' '.join(missing)}")
    try:
        files = sorted({file.resolve() for file in options.files}) or [ROOT / path for path in new_files(ROOT, BASE)]
    except subprocess.CalledProcessError:
        parser.error(f"finding the new files needs a clone with the history since {BASE}: git fetch --unshallow")
    if options.list:
        print(*files, sep="\n")
        return 0
    python = [file for file in files if is_python(file)]
    results = [
        passes("shellcheck", lambda chosen: run("shellcheck", chosen), [file for file in files if is_shell(file)]),
        passes("flake8", lambda chosen: run("flake8", chosen), python),
        passes("mypy", mypy, [file for file in python if not is_test(file)]),
        passes("eslint", eslint, [file for file in files if file.suffix == ".mjs"]),
        passes("tsc", tsc, [file for file in files if file.suffix == ".mts"]),
        passes("clang-tidy", lambda chosen: clang_tidy.check(ROOT, options.build, chosen),
               [file for file in files if file.suffix in (".cpp", ".h")]),
    ]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
