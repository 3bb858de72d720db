# SPDX-License-Identifier: GPL-3.0-or-later
"""What the scripts show of a command's log, which tests packaging/test chooses, and what packaging/run starts."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[3]

PROJECT = """cmake_minimum_required(VERSION 4.4)
project(Small NONE)
enable_testing()
foreach(label unit outside long)
    add_custom_target(${label}_test ALL COMMAND echo compiler says ${label} COMMAND test ! -e ../../broken
        COMMAND touch ${label}.built)
    add_test(NAME ${label}_test COMMAND sh -c "test ! -e ../../failing && cp ${label}.built ${label}.ran")
    set_tests_properties(${label}_test PROPERTIES LABELS ${label})
endforeach()
"""


class TestScriptTest(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        shutil.copytree(SOURCE / "packaging", self.root / "packaging")
        shutil.copy(SOURCE / "CMakePresets.json", self.root)
        (self.root / "packaging/debian-packages.txt").write_text("")
        (self.root / "CMakeLists.txt").write_text(PROJECT)

    def script(self, *arguments, code=0):
        done = subprocess.run([self.root / "packaging/test", *arguments], text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def marked(self, verb):
        return {file.stem for file in (self.root / "build/release").glob(f"*.{verb}")}

    def test_the_short_run_names_what_it_leaves_out(self):
        self.assertRegex(self.script(), r"--all adds these 2:\s+long_test outside_test\n$")
        self.assertEqual(self.marked("ran"), {"unit"})

    def test_all_leaves_nothing_out(self):
        self.assertNotIn("Left out", self.script("--all"))
        self.assertEqual(self.marked("ran"), {"unit", "outside", "long"})

    def test_a_name_finds_any_test_and_builds_no_other(self):
        self.script("-R", "long")
        self.assertEqual((self.marked("built"), self.marked("ran")), ({"long"}, {"long"}))

    def test_no_match_is_an_error(self):
        self.assertIn("No test matches.", self.script("-R", "nothing", code=1))
        self.assertIn("No test matches without --all.", self.script("-L", "long", code=1))

    def test_a_failed_test_fails_the_script(self):
        (self.root / "failing").touch()
        self.assertIn("unit_test (Failed)", self.script(code=8))

    def test_build_only_runs_no_test(self):
        self.script("test", "--all", "--build-only")
        self.assertTrue(self.marked("built"))
        self.assertFalse(self.marked("ran"))

    def test_a_failed_stage_fails_the_run_and_hides_no_other(self):
        script = """source packaging/stages.sh; start_idle_stage a "$1"; start_idle_stage b "$2"; stage c "$3"
                    await_stage a; await_stage b; finish_stages"""
        for failing in "", "a", "b", "c":
            done = subprocess.run(["bash", "-c", script, "bash", *("false" if name == failing else "true" for name in "abc")],
                                  cwd=self.root, capture_output=True, text=True)
            self.assertEqual(done.returncode, 1 if failing else 0, done.stderr)
            for name in "abc":
                self.assertRegex(done.stdout, rf":\d\d  {name} .*{'FAILED' if name == failing else 'passed'}")

    def test_only_a_failed_build_shows_its_log(self):
        self.assertNotIn("compiler says", self.script())
        (self.root / "broken").touch()
        self.assertIn("\ncompiler says unit\n", self.script(code=1))

    def test_run_asks_for_five_nodes_unless_the_cluster_exists(self):
        (self.root / "CMakeLists.txt").write_text(PROJECT + "add_custom_target(ringnode)\nadd_custom_target(ringctl)\n")
        (self.root / "build/release/bin").mkdir(parents=True)
        (self.root / "build/release/bin/ringctl").symlink_to("/bin/echo")

        def started(*arguments):
            return subprocess.run([self.root / "packaging/run", *arguments], text=True, capture_output=True, check=True,
                                  cwd=self.root, env={"PATH": os.environ["PATH"], "HOME": str(self.root)}).stdout

        self.assertEqual(started(), "cluster start --nodes 5\n")
        self.assertEqual(started("--nodes=2"), "cluster start --nodes=2\n")
        for folder in "old", ".local/share/ringmaster/local":
            (self.root / folder).mkdir(parents=True)
            (self.root / folder / "cluster.json").touch()
            self.assertEqual(started("--dir", "old"), "cluster start --dir old\n")
        self.assertEqual(started(), "cluster start\n")
        self.assertEqual(started("--dir=new"), "cluster start --nodes 5 --dir=new\n")

    def run_with_tools(self, **tools):
        """Runs packaging/run with the usual programs of a shell, and with scripts of these names."""
        folder = self.root / "tools"
        folder.mkdir()
        for name in "bash", "dirname", "cat", "awk", "sed", "sort", "tr", "comm", "id", "nproc", "dpkg", "grep":
            (folder / name).symlink_to(shutil.which(name))
        for name, script in tools.items():
            (folder / name.replace("_", "-")).write_text(f"#!/bin/sh\n{script}\n")
            (folder / name.replace("_", "-")).chmod(0o755)
        shutil.copy(SOURCE / "packaging/debian-packages.txt", self.root / "packaging")
        done = subprocess.run([self.root / "packaging/run"], text=True, capture_output=True, env={"PATH": str(folder)})
        self.assertEqual(done.returncode, 1, done.stderr)
        return done.stderr

    def test_an_old_qt_is_named_before_anything_is_installed(self):
        said = self.run_with_tools(apt_get=f"echo >{self.root}/installed", dpkg_query="",
                                   apt_cache="echo '  Candidate: 6.2.4+dfsg-2ubuntu1.1'",
                                   **{"g++": "echo 16", "cmake": "echo cmake version 4.10.1"})
        self.assertRegex(said, "This system has Qt 6.2.4, .*\n.*portable archive")
        self.assertFalse((self.root / "installed").exists())

    def test_old_tools_are_named_before_anything_is_installed(self):
        said = self.run_with_tools(apt_get=f"echo >{self.root}/installed", dpkg_query="",
                                   **{"g++": "echo 12", "cmake": "echo cmake version 3.25.1"})
        self.assertRegex(said, r"GCC 16 or later .*\n *CMake 4.4 or later")
        self.assertFalse((self.root / "installed").exists())

    def test_fedora_gets_its_packages_named(self):
        self.assertRegex(self.run_with_tools(dnf=""), "sudo dnf install gcc-c.. .* qt6-qthttpserver-devel ")

    def test_arch_gets_its_packages_named(self):
        self.assertRegex(self.run_with_tools(pacman=""), "sudo pacman -S --needed gcc .* qt6-httpserver ")

    def test_each_package_of_a_build_has_a_line_for_other_systems(self):
        def rows(name):
            return [line.split() for line in (SOURCE / "packaging" / name).read_text().splitlines() if line[:1] not in "#"]
        self.assertEqual([row[0] for row in rows("other-packages.txt")],
                         [row[1] for row in rows("debian-packages.txt") if row[0] in ("build", "run")])


if __name__ == "__main__":
    unittest.main()
