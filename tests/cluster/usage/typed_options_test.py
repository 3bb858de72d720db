# SPDX-License-Identifier: GPL-3.0-or-later
"""Options and settings files as people type and save them."""

import json
import unittest

from usage import Usage, found


class TypedOptions(Usage):
    def test_a_settings_file_may_have_any_line_ends_and_any_case(self):
        for end in ("\n", "\r\n", "\r"):
            lines = ["# the first node", "name = n1", "data = n1", "first-start = TRUE", "audit-keys = No", "Log-Level = Warning",
                     f"http = {self.box.free_address()}", f"peer = {self.box.free_address()}"]
            self.said(0, "--config", self.save("a.conf", end.join(lines)), "--check", program="ringnode")
            wrong = self.save("a.conf", end.join([*lines, "rejoin = perhaps"]))
            self.assertIn("a.conf:9: rejoin", self.said(2, "--config", wrong, "--check", program="ringnode"))

    def test_each_host_of_a_certificate_stays_a_name_of_its_own(self):
        self.said(0, "pki", "init", "pki")
        for number, gap in enumerate([" ", ", ", "\t", "\n"]):
            made = self.box.ctl("pki", "issue", "pki", "--node", f"n{number}", "--host", f"a.example{gap}b.example", "--json")
            self.assertEqual(json.loads(made)["certificates"][0]["hosts"][:2], ["a.example", "b.example"])

    def test_spaces_separate_the_items_of_a_list(self):
        node = self.serve("--allow-host", "a.example b.example", "--token-positions", "100 40000", "--strict", "lock/ count/")
        self.assertEqual(node.call("GET", "/health", headers={"Host": "b.example"}).status, 200)
        self.assertEqual([token["slot"] for token in node.api("ring")["tokens"]], [100, 40000])
        self.assertIn("version", node.write(b"count/a", b"1"))
        self.said(0, "keys", "--url", f"{node.url} {node.url}")

    def test_spaces_separate_the_names_of_nodes(self):
        self.cluster()
        self.assertEqual(self.said(0, "cluster", "whatif", "--lose", "n1 n2"),
                         self.said(0, "cluster", "whatif", "--lose", "n1,n2"))

    def test_a_list_with_quotes_or_semicolons_is_refused(self):
        for hosts in '"a.example","b.example"', '["a.example"]', "a.example;b.example":
            self.assertIn("semicolons", self.said(2, "--name", "n1", "--data", "n1", "--allow-host", hosts, program="ringnode"))

    def test_a_slip_founds_nothing(self):
        node = ["--name", "n1", "--data", "n1"]
        for option, slip in ("--strict", '"lock/,count/'), ("--strict", "lock count"), ("--index", "a;b"):
            self.assertIn("--literal", self.said(2, *node, option, slip, program="ringnode"))
            self.assertIn("--literal", self.said(2, "cluster", "start", "--dir", "n1", option, slip))
        self.assertIn("/dev/null", self.said(2, *node, "--audit-log", "", program="ringnode"))
        self.assertFalse((self.box.folder / "n1").exists())

    def test_a_slip_keeps_no_existing_node_from_its_start(self):
        node = self.serve()
        node.stop()
        node.options += ["--strict", "lock count", "--audit-log", "/dev/null"]
        found([node])
        self.assertNotIn("strict_prefixes", node.api("members"))


if __name__ == "__main__":
    unittest.main()
