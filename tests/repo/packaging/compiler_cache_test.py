# SPDX-License-Identifier: GPL-3.0-or-later
"""ccache makes the paths of files relative, but not those in macros. Such a macro makes each clone compile anew."""

import json
import os
import shlex
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BUILD = Path(os.environ["RINGMASTER_BIN_DIR"]).parent


def names_the_clone(command):
    return any(word.startswith("-D") and f'"{folder}' in word for word in shlex.split(command) for folder in (ROOT, BUILD))


class CompilerCacheTest(unittest.TestCase):
    def test_only_one_source_is_compiled_with_the_folders_of_the_clone(self):
        commands = json.loads((BUILD / "compile_commands.json").read_text())
        self.assertEqual([Path(entry["file"]).resolve() for entry in commands if names_the_clone(entry["command"])],
                         [ROOT / "tests/support/paths/paths.cpp"])


if __name__ == "__main__":
    unittest.main()
