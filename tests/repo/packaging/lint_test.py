# SPDX-License-Identifier: GPL-3.0-or-later
"""packaging/lint on small repositories: which files count as new, and that each linter can fail."""

import json
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(SOURCE / "packaging/linters"))
from new_files import git, new_files  # noqa: E402

NULL_AS_ZERO = "inline int* {name}()\n{{\n    return 0;\n}}\n"


class InFolder(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text)


class NewFilesTest(InFolder):
    def setUp(self):
        super().setUp()
        git(self.root, "init", "--quiet", "--initial-branch=main")
        self.write("a/old.h", self.lines("old"))
        self.commit()
        self.base = git(self.root, "rev-parse", "HEAD").strip()

    @staticmethod
    def lines(word):
        return "".join(f"{word} {number}\n" for number in range(20))

    def commit(self):
        git(self.root, "add", "--all")
        git(self.root, "-c", "user.name=test", "-c", "user.email=test@ringmaster.example", "-c", "commit.gpgsign=false",
            "commit", "--quiet", "-m", "change")

    def move(self, path, text):
        (self.root / "a/old.h").unlink()
        self.write(path, text)

    def test_added_files_are_new_whether_committed_or_not(self):
        self.write("committed.h", self.lines("committed"))
        self.write("a/old.h", self.lines("rewritten"))
        self.commit()
        self.write("untracked.h", self.lines("untracked"))
        self.assertEqual(new_files(self.root, self.base), ["committed.h", "untracked.h"])
        self.assertEqual(git(self.root, "status", "--porcelain"), "?? untracked.h\n")

    def test_a_file_that_is_moved_and_later_rewritten_is_old(self):
        self.move("b/renamed.h", self.lines("old"))
        self.commit()
        self.write("b/renamed.h", self.lines("rewritten"))
        self.commit()
        self.assertEqual(new_files(self.root, self.base), [])

    def test_a_move_that_is_not_committed_counts(self):
        self.move("b/renamed.h", self.lines("old"))
        self.assertEqual(new_files(self.root, self.base), [])

    def test_a_file_that_keeps_its_name_is_old_however_it_changes(self):
        self.move("b/old.h", self.lines("rewritten"))
        self.assertEqual(new_files(self.root, self.base), [])

    def test_a_new_file_at_the_place_of_a_moved_one_is_new(self):
        self.move("b/renamed.h", self.lines("old"))
        self.commit()
        self.write("a/old.h", self.lines("another"))
        self.assertEqual(new_files(self.root, self.base), ["a/old.h"])


class LintersTest(InFolder):
    def setUp(self):
        super().setUp()
        for folder in ("packaging/linters", "packaging/cmake"):
            shutil.copytree(SOURCE / folder, self.root / folder)
        self.write("tests/support/suites.h", (SOURCE / "tests/support/suites.h").read_text())
        for name in (".clang-tidy", ".flake8", ".mypy.ini", ".shellcheckrc"):
            shutil.copy(SOURCE / name, self.root)
        self.write("build/sources.txt", "app/a.cpp\napp/b.cpp\ntests/a_test.cpp a\ntests/b_test.cpp b\n")
        command = f"c++ -I{self.root} -std=c++23 -Werror -Wno-maybe-uninitialized -include cmake_pch.hxx -c unit.cxx"
        self.write("build/compile_commands.json",
                   json.dumps([{"file": f"{self.root}/build/unit.cxx", "command": command}]))

    def lint(self, files):
        for path, text in files.items():
            self.write(path, text)
        done = subprocess.run([sys.executable, "-B", "packaging/linters/lint.py", "--build", "build", *files],
                              cwd=self.root, capture_output=True, text=True)
        return done.returncode, done.stdout + done.stderr

    def test_each_linter_fails_on_a_finding(self):
        for files, finding in [
            ({"script": "#!/bin/sh\nrm $1\n"}, "SC2086"),
            ({"tests/a_test.py": "import os\n"}, "F401"),
            ({"tool.py": "def untyped(a):\n    return a\n"}, "no-untyped-def"),
            ({"app/a.cpp": NULL_AS_ZERO.format(name="a")}, "app/a.cpp:3:12: error: use nullptr"),
            ({"app/a.cpp": "", "app/b.cpp": NULL_AS_ZERO.format(name="b")}, "app/b.cpp:3:12: error: use nullptr"),
            ({"app/alone.h": NULL_AS_ZERO.format(name="h")}, "app/alone.h:3:12: error: use nullptr"),
            ({"app/a.cpp": '#include "app/a.h"\n', "app/a.h": NULL_AS_ZERO.format(name="h")}, "app/a.h:3:12: error"),
            ({"app/a.cpp": "", "app/b.cpp": "namespace n {\nint f();\n}\nusing n::f;\n"}, "app/b.cpp:4:10: error: using decl"),
            ({"app/a.cpp": '#include "missing.h"\n'}, "file not found"),
        ]:
            with self.subTest(finding):
                code, output = self.lint(files)
                self.assertIn(finding, output)
                self.assertEqual(code, 1)

    def test_suites_of_one_unit_may_use_the_same_names(self):
        suite = "namespace {\nint* const none = nullptr;\n}\nint main(int, char**)\n{\n    return none != nullptr;\n}\n"
        code, output = self.lint({"tests/a_test.cpp": suite, "tests/b_test.cpp": suite})
        self.assertEqual(code, 0, output)
        code, output = self.lint({"tests/a_test.cpp": suite, "tests/b_test.cpp": suite.replace("nullptr", "0")})
        self.assertIn("tests/b_test.cpp:2:19: error: use nullptr", output)

    def test_old_headers_moc_files_and_the_types_of_tests_do_not_count(self):
        self.write("app/old.h", NULL_AS_ZERO.format(name="old"))
        code, output = self.lint({"app/a.cpp": '#include "app/old.h"\n#include "a.moc"\n',
                                  "tests/a_test.py": "def untyped(a):\n    return a\n"})
        self.assertEqual(code, 0, output)


if __name__ == "__main__":
    unittest.main()
