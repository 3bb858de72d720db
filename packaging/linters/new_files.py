# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the files that a base commit does not have. A file that was only moved is not new."""

import os
import shutil
import subprocess
import tempfile
from pathlib import Path, PurePosixPath

# A move also rewrites a file's includes, which are much of a short file. -l0 lifts git's limit on the number of moves.
FOLLOW_MOVES = ["--name-status", "-z", "--find-renames=40%", "-l0"]


def git(root: Path, *arguments: str, index: Path | None = None) -> str:
    environment = {**os.environ, **({"GIT_INDEX_FILE": str(index)} if index else {})}
    return subprocess.run(["git", "-C", str(root), *arguments], env=environment, check=True, text=True,
                          stdout=subprocess.PIPE).stdout


def after_change(old: set[str], change: str) -> set[str]:
    """Returns the paths that the `old` files have after `change`, which is a diff made with FOLLOW_MOVES."""
    words = iter(change.split("\0")[:-1])
    moves: dict[str, str] = {}
    added, deleted = [], []
    for status in words:
        path = next(words)
        if status.startswith("R"):
            moves[path] = next(words)
        elif status == "A":
            added.append(path)
        elif status == "D":
            deleted.append(path)
    # A file that keeps its name has moved, however much the same commit changed it.
    for path in deleted:
        namesakes = [each for each in added if PurePosixPath(each).name == PurePosixPath(path).name]
        if len(namesakes) == 1:
            moves[path] = namesakes[0]
    return {moves.get(path, path) for path in old if path in moves or path not in deleted}


def new_files(root: Path, base: str) -> list[str]:
    """Returns the new files of the work tree, committed or not, relative to `root`."""
    old = set(git(root, "ls-tree", "-r", "-z", "--name-only", base).split("\0"))
    # Commit by commit: a file that is moved and later rewritten no longer resembles its first version.
    previous = base
    for commit in git(root, "rev-list", "--reverse", "--first-parent", f"{base}..HEAD").split():
        old = after_change(old, git(root, "diff", *FOLLOW_MOVES, previous, commit))
        previous = commit
    with tempfile.TemporaryDirectory() as folder:
        # git sees a move only if the index names the new path. A copy leaves the real index as it is.
        index = Path(folder, "index")
        shutil.copy2(root / git(root, "rev-parse", "--git-path", "index").strip(), index)
        git(root, "add", "--intent-to-add", ".", index=index)
        old = after_change(old, git(root, "diff", *FOLLOW_MOVES, previous, index=index))
        present = git(root, "ls-files", "-z", index=index).split("\0")
    return [path for path in present if path not in old and (root / path).is_file()]
