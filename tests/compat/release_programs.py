# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the programs of an earlier commit from git."""

import argparse
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def add_release_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("commit", metavar="COMMIT", help="the release")
    parser.add_argument("--programs", type=Path, metavar="DIR", help="the release's programs; default: build them")


def short_hash(commit: str) -> str:
    done = subprocess.run(["git", "-C", ROOT, "rev-parse", "--verify", "--quiet", f"{commit}^{{commit}}"],
                          stdout=subprocess.PIPE, text=True)
    if done.returncode != 0:
        sys.exit(f"This clone has no commit {commit}.")
    return done.stdout[:8]


def build(source: Path, targets: list[str]) -> Path:
    """Returns the folder of the programs. ccache serves all sources that an earlier build has compiled, in any folder."""
    if not (source / "build/release/build.ninja").exists():
        subprocess.run(["cmake", "--preset", "release"], cwd=source, check=True)
    subprocess.run(["ninja", "-C", "build/release", *targets], cwd=source, check=True)
    return source / "build/release/bin"


def build_release(commit: str, targets: list[str]) -> Path:
    source = ROOT / "build/releases" / short_hash(commit)
    if not source.exists():
        unfinished = source.with_suffix(".unfinished")
        unfinished.mkdir(parents=True, exist_ok=True)
        archive = subprocess.run(["git", "-C", ROOT, "archive", commit], stdout=subprocess.PIPE, check=True).stdout
        subprocess.run(["tar", "-x", "-C", unfinished], input=archive, check=True)
        unfinished.rename(source)
    return build(source, targets)
