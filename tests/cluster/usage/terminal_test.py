# SPDX-License-Identifier: GPL-3.0-or-later
"""A terminal gets output for people. A pipe, and --verbose, get the details."""

import re
import unittest

from terminal import on_terminal
from usage import Usage

DOT = r"[0-9a-f]{16}:\d+"
FORM_TYPE = "application/x-www-form-urlencoded"


class Terminal(Usage):
    def shown(self, command):
        code, shown = on_terminal(self.box, command)
        self.assertEqual(code, 0, shown)
        return shown

    def make_conflict(self):
        self.box.ctl("put", "greeting", "hello")
        self.box.ctl("put", "greeting", "hi", "--content-type", FORM_TYPE)

    def test_only_a_pipe_and_verbose_show_the_details(self):
        self.cluster("--history", 8)
        for command, details in [
            ("get greeting", [DOT, FORM_TYPE, "--context "]),
            ("history greeting", [DOT, FORM_TYPE]),
            ("placement greeting", ["position 0x"]),
            ("resolve greeting --value both", [DOT, FORM_TYPE, "coordinated by"]),
            ("resolve greeting --take 1", [rf"took sibling 1 \({DOT}\)", "replaced: "]),
            ("put greeting bye --trace", [DOT, "coordinated by"]),
            ("set add tags red", ["coordinated by"]),
            ("status", ["peer protocol", "BUILD"]),
        ]:
            for way in ("", "--verbose", "| cat"):
                self.make_conflict()
                shown = self.shown(f"ringctl {command} {way}")
                with self.subTest(command=command, way=way):
                    self.assertEqual([each for each in details if re.search(each, shown)], details if way else [], shown)

    def test_the_clocks_of_siblings_name_the_nodes_and_differ(self):
        node = self.serve()
        for value in (b"v1", b"v2", b"v3"):  # over HTTP, the later ones get spare actors
            node.write(b"greeting", value)
        piped = self.box.run("ringctl", "get", "greeting")
        self.assertEqual((piped.returncode, piped.stdout), (6, ""))
        self.assertIn("n1*", piped.stderr)
        rows = re.findall(r"^\d  v\d +((?:n\d'*:\d+ )+) +\d{4}-", self.shown("ringctl get greeting"), re.MULTILINE)
        self.assertEqual(len(set(rows)), 3, rows)

    def test_two_siblings_of_one_node_are_explained(self):
        self.serve()
        shown = self.shown("ringctl put k a && ringctl put k b && ringctl get k")
        self.assertIn("One node took both n1:1 and n1:2, but the later writer had not read", shown)

    def test_the_advice_after_a_put_works_with_the_same_quorum(self):
        first, *others = self.cluster()
        for node in others:
            node.stop()
        self.box.environment["RINGCTL_URL"] = first.url
        for advised in "put k c --replace", "resolve k --value c", "delete k":
            self.assertIn("--replace", self.shown("ringctl put k a --quorum 1 && ringctl put k b --quorum 1"))
            self.assertIn("Nothing was written", self.said(4, *advised.split()))
            self.said(0, *advised.split(), "--quorum", 1)
            left = first.read(b"k", "?r=1")["siblings"]
            self.assertEqual([each["value"] for each in left if "value" in each], [] if "delete" in advised else ["c"])

    def test_put_delete_put_is_no_conflict(self):
        self.serve()
        shown = self.shown("ringctl put k a && ringctl delete k && ringctl put k b && ringctl get k")
        self.assertEqual(shown.splitlines()[2:], ["wrote k (confirmed by n1)", "b"])

    def test_an_advice_names_the_key_and_the_cluster(self):
        url = self.serve().url
        shown = self.shown(f"for value in a b; do ringctl put 'my key' $value --url {url}; done")
        self.assertIn(f"merge them: ringctl resolve 'my key' --url {url}\n", shown)
        for command, advice in [
            ("lock nightly {} -- true", "ringctl strict add {} "),
            ("range chat/ {}", "ringctl index add {} "),
            ("incr visits {}", "ringctl strict add {} "),
            ("watch {}", "ringctl cluster configure {} "),
            ("conflicts {}", "ringctl resolve KEY {}"),
        ]:
            option = f"--url {url}"
            with self.subTest(command):
                self.assertIn(advice.format(option), on_terminal(self.box, "ringctl " + command.format(option))[1])
        self.assertIn(f"ringctl cluster configure --url {url} --set", self.shown(f"ringctl history 'my key' --url {url}"))
        self.assertIn('"ringctl status"', on_terminal(self.box, f"ringctl lock 'ringctl status' --url {url} -- true")[1])

    def test_a_delete_says_that_the_key_had_no_value(self):
        self.serve()
        self.assertNotIn("No value was found", self.shown("ringctl put fruit:1 a && ringctl delete fruit:1"))
        for key in ("fruit:", "fruit:1"):
            self.assertIn("No value was found", self.shown(f"ringctl delete {key}"))

    def test_an_open_cluster_is_not_advised_to_add_a_user(self):
        self.serve()
        self.assertIn("--tls-cert", self.shown("ringctl user list"))
        self.assertNotIn("user add", self.shown("ringctl user list"))

    def test_the_help_on_a_subject_names_its_commands(self):
        for subject, command in ("ttl", "put"), ("sibling", "resolve"), ("tls", "security"):
            self.assertRegex(self.said(2, "help", subject), rf"help of: [a-z, ]*\b{command}\b")


if __name__ == "__main__":
    unittest.main()
