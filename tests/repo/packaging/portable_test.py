# SPDX-License-Identifier: GPL-3.0-or-later
"""The portable archive on this machine, which has every library that it could borrow. anywhere.py tries other systems."""

import configparser
import json
import os
import re
import shutil
import tempfile
import unittest
from pathlib import Path

from packed import Node, Sandbox, found, output_of, package, shows_window, traced_libraries, tracing, wait_for, x_display


class Portable(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory())).resolve()
        cls.archive = package("portable", cls.folder)
        (cls.folder / "my programs").mkdir()
        output_of("tar", "-C", cls.folder / "my programs", "-xzf", cls.archive)
        [cls.bundle] = (cls.folder / "my programs").iterdir()
        (cls.folder / "links").mkdir()
        for program in (cls.bundle / "bin").iterdir():
            (cls.folder / "links" / program.name).symlink_to(program)

    def setUp(self):
        self.box = self.enterContext(Sandbox(self.folder / "links"))
        for name in "SSL_CERT_FILE", "QT_QPA_PLATFORM":  # ctest chooses a platform without a display
            self.box.environment.pop(name, None)

    def serve(self, *options):
        node = Node(self.box, "n1", ["--replicas", 1, "--first-start", *options])
        found([node])
        self.box.environment["RINGCTL_URL"] = node.url

    def fake_ssh(self):
        """Returns the file in which ssh notes its environment."""
        ssh = self.box.folder / "tools/ssh"
        ssh.parent.mkdir()
        ssh.write_text(f'#!/bin/sh\nenv >"{self.box.folder}/ssh.env"\nexit 255\n')
        ssh.chmod(0o755)
        self.box.environment["PATH"] = f"{ssh.parent}:{os.environ['PATH']}"
        return self.box.folder / "ssh.env"

    def copy_of_bundle(self, name):
        return Path(shutil.copytree(self.bundle, self.box.folder / name, symlinks=True, copy_function=os.link))

    def import_japanese(self):
        (self.box.folder / "drinks.csv").write_bytes("key,value\ntea,緑茶\n".encode("shift_jis"))
        self.box.ctl("import", "drinks.csv", "--encoding", "shift_jis")
        self.assertEqual(self.box.ctl("get", "tea").strip(), "緑茶")

    def open_window_with_a_local_cluster(self):
        display = self.enterContext(x_display())
        self.box.environment["DISPLAY"] = display
        self.box.callback(self.box.run, "ringctl", "cluster", "stop", "--dir", "local")
        log = self.box.folder / "window.log"
        window = self.box.spawn([self.box.programs / "ringmaster", "--nodes", 3, "--base-port", 0, "--dir", "local"], log)
        wait_for("the window is visible", lambda: shows_window(display) or window.poll() is not None)
        self.assertIsNone(window.poll(), log.read_text())
        wait_for("its nodes take a write", lambda: self.box.run("ringctl", "put", "k", "v", "--dir", "local").returncode == 0)

    def test_it_has_a_checksum_and_names_each_library_with_its_version_and_licence(self):
        output_of("sha256sum", "--check", f"{self.archive.name}.sha256", cwd=self.archive.parent)
        lists = "".join(file.read_text() for file in (self.bundle / "licences").glob("*libraries.txt"))
        packages = dict(re.findall(r"(?m)^(lib/\S+): (\S+) \S+ \(source: ", lists))
        libraries = {f"lib/{file.name}" for file in (self.bundle / "lib").iterdir() if not file.is_symlink()}
        of_gcc = set(re.findall(r"(?m)^(lib/lib(?:stdc\+\+|gcc_s|gomp)\.\S+): ", lists))  # GCC 16 may be of no package
        self.assertEqual(set(packages) | of_gcc, libraries)
        self.assertTrue((self.bundle / "licences/libstdc++6.txt").exists())
        self.assertEqual([name for name in packages.values() if not (self.bundle / f"licences/{name}.txt").exists()], [])
        self.assertTrue((self.bundle / "doc/manual/start.md").exists())

    def test_it_loads_no_library_of_the_host(self):
        self.box.environment |= tracing(self.box.folder)
        self.open_window_with_a_local_cluster()
        story = self.box.run("ringmaster", "--present", "conflict", "--screenshot", "present", "story.pdf")
        self.assertEqual((story.returncode, story.stderr.count("ontconfig")), (0, 0), story.stderr)
        self.box.use_tls()
        self.serve()
        self.import_japanese()
        ssh_environment = self.fake_ssh()
        self.box.run("ringctl", "cluster", "start", "--on", "db1", "--name", "shop", "--yes")
        self.assertTrue(ssh_environment.exists())

        own, foreign = traced_libraries(self.box.folder, self.bundle)
        self.assertEqual(foreign, set())
        self.assertLessEqual({"libqxcb.so", "libqsqlite.so", "libqopensslbackend.so", "libssl.so.3", "SJIS.so"}, own)

    def test_children_get_the_callers_variables(self):
        self.serve("--strict", "lock/")
        given = {"OPENSSL_CONF": "/my/openssl.cnf", "LD_PRELOAD": "", "LC_ALL": "C", "GCONV_PATH": "/it's $mine"}
        self.box.environment |= given
        ssh_environment = self.fake_ssh()
        self.box.run("ringctl", "cluster", "start", "--on", "db1", "--name", "shop", "--yes")
        of_lock = self.box.ctl("lock", "lock/a", "--", "env")
        for seen, changed in (of_lock, {}), (ssh_environment.read_text(), {"LC_ALL": "C.UTF-8"}):
            self.assertLessEqual({f"{name}={value}" for name, value in (given | changed).items()}, set(seen.splitlines()))
            self.assertNotRegex(seen, "RINGMASTER_HELD|LOCPATH|OPENSSL_MODULES|SASL_PATH|my programs")

    def test_it_gives_servers_the_bundle_that_it_was_made_of(self):
        def build_of(*options):
            return json.loads(self.box.ctl("cluster", "bundle", f"bundle{len(options)}", "--json", *options))["build"]
        self.assertEqual(build_of(), build_of("--programs", os.environ["RINGMASTER_BIN_DIR"]))

    def test_a_colon_in_the_folder_keeps_locale_and_encodings(self):
        moved = self.copy_of_bundle("10:30")
        self.box.programs = moved / "bin"
        self.serve()
        self.box.environment |= tracing(self.box.folder)
        self.import_japanese()
        self.assertEqual(traced_libraries(self.box.folder, moved)[1] - {"/dev/fd/9/gconv/SJIS.so"}, set())

    def test_the_menu_entry_starts_the_window_from_a_folder_with_any_name(self):
        moved = self.copy_of_bundle("it's \"my\" $HOME \\ 100%")
        self.box.programs = moved / "bin"
        entry = self.box.folder / ".local/share/applications/ringmaster.desktop"
        self.assertIn(str(entry), self.box.run("ringmaster", "--add-to-menu").stdout)
        output_of("desktop-file-validate", entry)
        self.assertTrue((self.box.folder / ".local/share/icons/hicolor/256x256/apps/ringmaster.png").stat().st_size)
        parser = configparser.RawConfigParser()
        parser.read(entry)
        # Within double quotes, the specification has the rules of the shell.
        command = parser["Desktop Entry"]["Exec"].replace("\\\\", "\\").replace("%%", "%")
        self.assertRegex(output_of("sh", "-c", f"{command} --version"), "^ringmaster ")

    def test_a_folder_that_cannot_be_used_is_named(self):
        latin1 = os.fsdecode(b"caf\xe9")
        for name, reason in (latin1, "is not UTF-8"), ("x$LIB", "expand the $"):
            self.box.programs = self.copy_of_bundle(name) / "bin"
            for program in "ringmaster", "ringnode", "ringctl":
                done = self.box.run(program, "--version")
                self.assertEqual((done.returncode, reason in done.stderr), (2, True), done.stderr)
        self.box.programs = self.bundle / "bin"
        before = set(self.box.folder.iterdir())
        for command in ("ringmaster", "--add-to-menu"), ("ringctl", "cluster", "start", "--base-port", "0", "--detach"):
            self.assertIn("is not UTF-8", self.box.run(*command, environment={"HOME": str(self.box.folder / latin1)}).stderr)
        self.assertEqual(set(self.box.folder.iterdir()), before)

    def test_the_health_check_reads_the_nodes_file_of_settings(self):
        self.box.use_tls()
        self.box.ctl("pki", "issue", "pki", "--node", "n7")
        address = self.box.free_address()
        (self.box.folder / "n7.conf").write_text(f"""name = n7\ndata = n7\nhttp = {address}\npeer = {self.box.free_address()}
            replicas = 1\ntls-ca = pki/ca.crt\ntls-cert = pki/n7.crt\ntls-key = pki/n7.key\n""")
        # In a namespace of their own, the two see no node of another test.
        script = '"$1/ringnode" --config n7.conf --first-start & until "$1/ringctl" health --local; do sleep 0.1; done'
        said = output_of("unshare", "--map-root-user", "--pid", "--kill-child", "--mount-proc", "sh", "-c", script, "sh",
                         self.box.programs, cwd=self.box.folder, timeout=60)
        self.assertTrue(said.endswith(f"n7 serves at {address}.\n"), said)

    def test_a_list_of_authorities_is_found_by_its_variable(self):
        self.box.use_tls()
        self.serve()
        authority = self.box.environment.pop("RINGCTL_CA")
        self.assertNotEqual(self.box.run("ringctl", "status").returncode, 0)
        self.assertEqual(self.box.run("ringctl", "status", environment={"SSL_CERT_FILE": authority}).returncode, 0)


if __name__ == "__main__":
    unittest.main()
