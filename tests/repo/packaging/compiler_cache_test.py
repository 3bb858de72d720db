# SPDX-License-Identifier: GPL-3.0-or-later
"""A second clone finds in ccache what the first one has compiled."""

import json
import os
import shlex
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BUILD = Path(os.environ["RINGMASTER_BIN_DIR"]).parent


def names_the_clone(command):
    return any(word.startswith("-D") and f'"{folder}' in word for word in shlex.split(command) for folder in (ROOT, BUILD))


def precompile(clone, text):
    """Compiles a header as CMake does, with a cache beside the clone. Returns the result, whose bytes tell its origin."""
    clone.mkdir(exist_ok=True)
    for name, content in (("all.hxx", text), ("all.cxx", "")):
        (clone / name).write_text(content)
        os.utime(clone / name, (time.time() - 60,) * 2)
    subprocess.run([ROOT / "packaging/cmake/compile_cached", clone, "ccache", "g++", "-fpch-preprocess", "-x", "c++-header",
                    "-include", clone / "all.hxx", "-o", "all.hxx.gch", "-c", clone / "all.cxx"],
                   cwd=clone, env={**os.environ, "CCACHE_DIR": str(clone.parent / "cache")}, check=True)
    return (clone / "all.hxx.gch").read_bytes()


class CompilerCacheTest(unittest.TestCase):
    def test_a_header_that_replaces_an_earlier_one_is_shared(self):
        with tempfile.TemporaryDirectory() as folder:
            precompile(Path(folder, "first"), "int before();")
            replaced = precompile(Path(folder, "first"), "int after();")
            self.assertTrue(replaced == precompile(Path(folder, "second"), "int after();"))

    # ccache makes the paths of files relative, but not those in macros.
    def test_only_one_source_is_compiled_with_the_folders_of_the_clone(self):
        commands = json.loads((BUILD / "compile_commands.json").read_text())
        self.assertEqual([Path(entry["file"]).resolve() for entry in commands if names_the_clone(entry["command"])],
                         [ROOT / "tests/support/paths/paths.cpp"])


if __name__ == "__main__":
    unittest.main()
