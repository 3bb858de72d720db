# SPDX-License-Identifier: GPL-3.0-or-later
"""Nothing that a user wrote is ignored, a check finds what a start would, and reports say what happened."""

import base64
import json
import os
import re
import socket
import struct
import subprocess
import unittest

from usage import WAIT_SECONDS, Node, Usage, wait_for


class Operation(Usage):
    def test_quotes_enclose_a_value_and_an_empty_variable_is_unset(self):
        self.box.environment["RINGNODE_AUDIT_LOG"] = ""
        node = self.serve("--config", self.save("a.conf", f'audit-log = "{self.box.folder}/audit #1" # why\n'))
        self.assertTrue((self.box.folder / "audit #1").exists())
        self.assertIn("RINGNODE_AUDIT_LOG is empty", node.log.read_text())

    def test_a_path_that_needs_a_shell_is_refused(self):
        self.assertIn("in full", self.said(2, "--name", "n1", "--data", "~/data", program="ringnode"))
        self.assertIn("in full", self.said(2, "backup", "$HOME/saved"))
        self.assertIn("in full", self.said(2, "cluster", "start", "--dir=~/shop"))
        self.assertFalse((self.box.folder / "~").exists())

    def test_all_programs_and_status_name_the_same_version_and_build(self):
        node = self.serve()
        member = json.loads(self.box.ctl("status", "--json"))["members"][0]
        version, build = member["version"], member["build"]
        self.assertRegex(version, r"^\d+\.\d+\.\d+$")
        self.assertRegex(build, r"^([0-9a-f]{7,}(-modified)?|unknown)$")
        self.assertRegex(self.said(0, "status"), rf"VERSION +PROTOCOL +BUILD.*\nn1 .* {re.escape(version)} +\S+ +{build}\n")
        for program in ("ringnode", "ringctl", "ringmaster"):
            self.assertEqual(self.box.run(program, "--version").stdout, f"{program} {version} (build {build})\n")
        # A node of 0.1.0 restarts only into a program that answers like this.
        self.assertRegex(self.said(0, *node.arguments(), "--check", "--version", program="ringnode"),
                         r"^ringnode .*\npeer protocols \d+ to \d+\n")

    def test_a_command_line_that_would_be_misread_is_refused(self):
        self.assertIn("twice", self.said(2, "keys", "--prefix", "a", "--prefix", "b"))
        self.assertIn("./ls", self.said(2, "backup", "ls"))
        arguments = Node(self.box, "n1").arguments()
        self.assertIn("--advertise-http", self.said(2, *arguments, "--check", "--advertise", "db:1", program="ringnode"))
        self.assertIn("is empty", self.said(2, *arguments, "--check", "--join=", program="ringnode", RINGNODE_JOIN="db:1"))

    def test_a_node_keeps_running_if_it_could_not_start_again(self):
        node = self.serve("--config", self.save("a.conf", ""))
        port = self.box.free_port()
        self.enterContext(socket.create_server((self.box.host, port)))
        for line, cause in [("audit-log = no/a", b"audit log"), ("cluster = other", b"other"),
                            (f"redis = {self.box.host}:{port}", b"in use")]:
            self.save("a.conf", line)
            answer = node.call("POST", "/api/v1/restart")
            self.assertEqual(answer.status, 409)
            self.assertIn(cause, answer.body)

    def test_a_node_is_reached_at_its_published_port(self):
        announced = self.box.free_address()
        node = self.serve("--advertise-http", announced)
        self.assertEqual(node.api("members")["members"][0]["http"], announced)
        self.assertIn("All checksums are correct", self.said(0, "scrub"))
        for command in ("hints", "conflicts", "status"):
            self.assertNotIn("does not answer", self.said(0, command))

    def test_restore_names_expired_keys_and_an_unmatched_prefix(self):
        node = self.serve()
        self.box.ctl("put", "pass", "valid", "--ttl", "15s")
        self.assertIn("1 key", self.box.ctl("backup", "saved"))
        wait_for("the value expires", lambda: not node.read(b"pass")["siblings"])
        self.assertIn("1 key: expired", self.said(0, "restore", "saved"))
        self.assertIn("no wildcards", self.said(2, "restore", "saved", "--prefix", "p*"))
        self.assertIn("No key of the backup", self.said(3, "restore", "saved", "--prefix", "p*", "--literal"))

    def test_the_last_backup_before_a_large_drop_stays(self):
        node = self.serve()
        for key in b"k1", b"k2", b"k3":
            node.write(key, b"v")
        for command in ("backup saved", "delete --prefix k --yes", "put new v", "backup saved --keep 1", "backup saved --keep 1"):
            self.box.ctl(*command.split())
        listed = json.loads(self.box.ctl("backup", "list", "saved", "--json"))["backups"]
        self.assertEqual([backup["number"] for backup in listed], [1, 3])

    def test_a_renewal_names_the_authority_that_limits_it(self):
        self.box.ctl("pki", "init", "pki", "--days", 5)
        self.assertIn("ends with its authority", self.said(0, "pki", "renew", "pki"))

    def test_an_operator_changes_their_password_and_backs_up(self):
        self.box.use_tls()
        self.serve()
        self.box.ctl("user", "add", "op", "--role", "operator", "--password-file", self.save("a", "first secret"))
        self.said(0, "user", "set", "op", "--user", "op", "--password-file", self.save("b", "second secret"),
                  RINGCTL_PASSWORD="first secret")
        self.said(0, "backup", "saved", "--user", "op", RINGCTL_PASSWORD="second secret")
        self.said(8, "restore", "saved", "--user", "op", RINGCTL_PASSWORD="second secret")

    def test_a_watch_ends_without_its_reader(self):
        self.serve("--change-log", "8M")
        reader, writer = os.pipe()
        os.close(reader)
        self.addCleanup(os.close, writer)
        done = subprocess.run([self.box.programs / "ringctl", "watch"], env=self.box.environment, stdout=writer,
                              timeout=WAIT_SECONDS)
        self.assertEqual(done.returncode, 1)

    def test_a_watch_takes_up_a_replaced_certificate(self):
        self.box.use_tls()
        node = self.serve("--change-log", "8M", "--audit-keys")
        self.box.ctl("user", "add", "feed", "--role", "reader", "--no-password")
        self.box.ctl("pki", "issue", "pki", "--user", "feed")
        root, feed = ("".join(path.read_text() for path in self.box.pki.glob(name + ".*")) for name in ("root", "feed"))
        self.box.spawn([self.box.programs / "ringctl", "watch", "--cert", self.save("a.pem", root)], self.box.folder / "w.log")
        self.await_text(self.box.folder / "w.log", "Watching")
        self.save("a.pem", feed)
        self.await_text(node.data / "audit.log", '"user":"feed"')

    def test_rails_ignores_unknown_fields(self):
        node = self.serve()
        self.assertEqual(node.call("POST", "/node/write_key", b"key=k&value=tea&commit=Save&tags[]=a&tags[]=b").status, 200)
        self.assertIn(b"tea", node.call("GET", "/node/read_key?key=k&commit=Read").body)

    def test_a_dropwizard_version_is_newer_than_those_of_its_writes(self):
        node = self.serve()

        def read():
            value = node.call("GET", "/storage/a2V5").json["value"]
            return value["values"], base64.b64decode(value["version"])

        def put(value, version):
            body = {"key": "a2V5", "value": value, "fromVersion": base64.b64encode(version).decode()}
            return node.call("PUT", "/storage", body).json["success"]
        put("AAAA", b"")
        raised = [struct.pack(">IqI", address, 1, 1) + read()[1] for address in (7, 8)]
        self.assertTrue(put("CCCC", raised[0]) and put("BBBB", raised[1]))
        values, version = read()
        self.assertEqual(values, ["CCCC", "BBBB"])
        numbers = dict(struct.iter_unpack(">I8xI", version))
        for address, number in struct.iter_unpack(">I8xI", b"".join(raised)):
            self.assertGreaterEqual(numbers.get(address, 0), number)
        self.assertEqual([put("DDDD", version), put("EEEE", version), read()[0]], [True, False, ["DDDD"]])


if __name__ == "__main__":
    unittest.main()
