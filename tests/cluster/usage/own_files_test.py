# SPDX-License-Identifier: GPL-3.0-or-later
"""No command destroys a file of its user, and other accounts cannot read what it creates."""

import json
import os
import shutil
import stat
import unittest

from usage import Node, Usage, found, wait_for

# Each command that writes the file "out.png", and whether --overwrite lets it replace one.
WRITERS = {"ringctl export out.png --format jsonl": True, "ringctl export out.png --format csv": True,
           "ringctl record out.png --seconds 1": True, "ringctl check --strict --seconds 1 --history out.png": True,
           "ringctl delete --prefix k --yes --receipt out.png": False, "ringctl proxy --format nginx --output out.png": True,
           "ringmaster --screenshot keys out.png --size 640x480 --attach URL": True,
           "ringmaster --screenshot replay out.png --size 640x480 --replay 1": True,
           "ringmaster --screenshot present out.png --present story.ring": True, "ringsim --seed 1 --save out.png": False}
# Each command that keeps "out" for itself, as a file or as a folder.
KEEPERS = ["backup out", "pki init out", "watch --state out", "cluster start --nodes 1 --base-port 0 --detach --dir out"]


def is_private(path):
    return stat.S_IMODE(path.stat().st_mode) & 0o077 == 0


def exposed_files(path):
    if is_private(path):
        return []
    return [file for each in path.iterdir() for file in exposed_files(each)] if path.is_dir() else [path]


class OwnFiles(Usage):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))

    def test_a_file_is_replaced_only_on_request_and_a_new_one_is_private(self):
        node = self.serve("--strict", "lock/", "--history", 1)
        node.write(b"k1", b"v")
        self.save("story.ring", '> A write.\nput "milk"\n')
        for command, may_overwrite in WRITERS.items():
            with self.subTest(command):
                words = command.replace("URL", node.url).split()
                out = self.save("out.png", "customers")
                self.assertNotEqual(self.box.run(*words).returncode, 0)
                self.assertEqual(out.read_bytes(), b"customers")
                if may_overwrite:
                    self.box.run(*words, "--overwrite")
                    self.assertNotEqual(out.read_bytes(), b"customers")
                out.unlink()
                self.box.run(*words)
                # A load balancer may run as another user, and its configuration has no secret.
                self.assertEqual(is_private(out), "proxy" not in words)

    def test_each_picture_of_a_series_is_spared(self):
        for name, options in ("out-dark.png", ["--theme", "both"]), ("out-002.png", ["--frames", 2]):
            self.save(name, "customers")
            self.assertIn(name, self.said(2, "--screenshot", "live", "out.png", *options, program="ringmaster"))

    def test_a_load_balancers_configuration_is_replaced_by_its_own_template(self):
        self.serve()
        self.save("own", "# {{cluster}}\n{{for members}}\nserver {{address}};\n{{end}}\n")
        for template in ["--format", "haproxy"], ["--template", "own"]:
            self.save("lb.conf", "#!/bin/sh\n")
            self.said(6, "proxy", *template, "--output", "lb.conf")
            self.box.ctl("proxy", *template, "--output", "lb.conf", "--overwrite")
            self.box.ctl("proxy", *template, "--output", "lb.conf", "--listen", "127.0.0.1:1")
            self.assertIn("--overwrite", self.said(6, "proxy", "--format", "nginx", "--output", "lb.conf"))

    def test_no_command_takes_another_file_for_its_own_and_others_read_nothing_in_it(self):
        self.serve("--change-log", "16M").write(b"k1", b"v")
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop", "--dir", "out")
        for command in ["cluster bundle out", *KEEPERS]:
            with self.subTest(command):
                out = self.save("out", "customers")
                self.assertNotEqual(self.box.run("ringctl", *command.split()).returncode, 0)
                self.assertEqual(out.read_text(), "customers")
        for command in KEEPERS:
            with self.subTest(command):
                shutil.rmtree(out) if out.is_dir() else out.unlink()
                process = self.box.spawn([self.box.programs / "ringctl", *command.split()], self.box.folder / "said")
                wait_for("it has written", lambda: out.is_file() or process.poll() == 0)
                process.kill()
                process.wait()
                self.assertEqual([file for file in exposed_files(out) if file.suffix != ".crt"], [])

    def test_keep_spares_each_backup_with_twice_the_keys_of_all_later_ones(self):
        self.serve()
        for keys in 100, 100, 30, 30, 0, 3, 2, 2:
            self.box.run("ringctl", "delete", "--prefix", "k", "--yes")
            self.box.ctl("import", self.save("in.tsv", "".join(f"k{number}\t1\n" for number in range(keys))))
            self.box.ctl("backup", "saved", "--keep", 1)
        self.assertEqual([each["number"] for each in json.loads(self.box.ctl("backup", "list", "saved", "--json"))["backups"]],
                         [2, 4, 8])

    def test_a_data_folder_becomes_private_unless_it_has_other_files(self):
        node = Node(self.box, "n1", ["--replicas", 1, "--first-start"])
        node.data.mkdir()
        found([node])
        node.stop()
        own = list(node.data.iterdir())
        self.assertEqual([path for path in [node.data, *own] if not is_private(path)], [])
        (node.data / "notes").touch()
        for path in node.data, *own:
            path.chmod(0o755)
        node.options.remove("--first-start")
        found([node])
        self.assertEqual([path.name for path in [node.data, *node.data.iterdir()]
                          if not is_private(path) and "store.id" not in path.name], [node.data.name, "notes"])


if __name__ == "__main__":
    unittest.main()
