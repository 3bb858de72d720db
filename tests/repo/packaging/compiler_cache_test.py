# SPDX-License-Identifier: GPL-3.0-or-later
"""A second clone finds in ccache what the first one has compiled."""

import json
import os
import shlex
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
BUILD = Path(os.environ["RINGMASTER_BIN_DIR"]).parent
COMMANDS = json.loads((BUILD / "compile_commands.json").read_text())
COMPILER = shlex.split(COMMANDS[0]["command"])[0]
PROJECT = f"""cmake_minimum_required(VERSION 4.4)
project(Clone CXX)
include("{ROOT}/packaging/cmake/compiler.cmake")
add_executable(main main.cpp)
target_link_libraries(main PRIVATE ringmaster_options)
target_precompile_headers(main PRIVATE <answer.h>)
"""


def names_the_clone(command):
    return any(word.startswith("-D") and f'"{folder}' in word for word in shlex.split(command) for folder in (ROOT, BUILD))


def compile_in(clone, header):
    """Builds a project with a precompiled header and a cache beside the clone. Returns whether the cache had the object."""
    clone.mkdir(exist_ok=True)
    (clone / "CMakeLists.txt").write_text(PROJECT)
    (clone / "main.cpp").write_text("int main() { return answer(); }")
    (clone / "answer.h").write_text(header)
    log = clone / "statistics"
    log.unlink(missing_ok=True)
    environment = {**os.environ, "CCACHE_DIR": str(clone.parent / "cache"), "CCACHE_STATSLOG": str(log)}
    for command in (["cmake", "-B", "build", "-G", "Ninja", f"-DCMAKE_CXX_COMPILER={COMPILER}"], ["ninja", "-C", "build"]):
        subprocess.run(command, cwd=clone, env=environment, check=True)
    return "direct_cache_hit" in log.read_text()


class CompilerCacheTest(unittest.TestCase):
    def test_a_header_that_replaces_an_earlier_one_is_shared(self):
        with tempfile.TemporaryDirectory() as folder:
            for clone, answer, is_cached in (("first", 1, False), ("first", 2, False), ("second", 2, True), ("second", 3, False)):
                self.assertEqual(compile_in(Path(folder, clone), f"inline int answer() {{ return {answer}; }}"), is_cached)
                self.assertEqual(subprocess.run(Path(folder, clone, "build/main")).returncode, answer)

    # ccache makes the paths of files relative, but not those in macros.
    def test_only_one_source_is_compiled_with_the_folders_of_the_clone(self):
        self.assertEqual([Path(entry["file"]).resolve() for entry in COMMANDS if names_the_clone(entry["command"])],
                         [ROOT / "tests/support/paths/paths.cpp"])


if __name__ == "__main__":
    unittest.main()
