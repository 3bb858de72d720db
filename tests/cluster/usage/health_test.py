# SPDX-License-Identifier: GPL-3.0-or-later
"""Real nodes find what is wrong, and "ringctl health", the API and the metrics say the same."""

import json
import signal
import unittest

from usage import Usage, settle, wait_for


class Health(Usage):
    def test_dead_nodes_of_a_closed_cluster(self):
        self.box.use_tls()
        nodes = self.cluster("--strict", "lock/", size=5)
        self.await_findings(nodes[4])
        self.assertIn("All is well", self.said(0, "health"))

        nodes[0].stop(signal.SIGKILL)  # the one that has gathered the reports
        self.await_findings(nodes[4], ("node_down", "warning", ["n1"]))
        self.assertIn("n1 does not answer", self.said(1, "health"))

        nodes[3].stop(signal.SIGKILL)
        self.await_findings(nodes[4], ("node_down", "critical", ["n1", "n4"]))
        health = json.loads(self.said(2, "health", "--json"))
        self.assertRegex(health["findings"][0]["effect"], r"A majority is missing for \d+ % of the strict keys")
        metrics = nodes[4].call("GET", "/metrics").body.decode()
        self.assertIn('ringmaster_finding{code="node_down",severity="critical",subject="n1,n4"} 1\n', metrics)
        self.assertRegex(metrics, r"\nringmaster_slots_strict_unavailable [1-9]")

        for node in nodes[1:3] + nodes[4:]:
            node.stop()
        self.assertIn("No node answers", self.said(2, "health"))

    def test_a_node_with_a_revoked_key_says_that_it_is_refused(self):
        self.box.use_tls()
        one, _, three = self.cluster()
        three.stop(signal.SIGKILL)
        self.await_findings(one, ("node_down", "warning", ["n3"]))  # n1 has read its files before the revocation
        old = self.save("old-ca.crt", (self.box.pki / "ca.crt").read_bytes())
        for option in "--tls-cert", "--tls-key", "--tls-ca":  # the dead server keeps its files
            at = three.options.index(option) + 1
            three.options[at] = old if option == "--tls-ca" else self.save(option[2:], three.options[at].read_bytes())
            three.options[at].chmod(0o600)
        self.box.ctl("pki", "revoke", self.box.pki, "n3")
        self.await_text(one.log, "revoked keys: 1")
        self.await_text(self.box.folder / "n2.log", "revoked keys: 1")
        three.start([one])
        self.await_findings(three, ("node_excluded", "warning", ["n3"]))
        self.await_findings(one, ("node_down", "warning", ["n3"]))

    def test_a_split_a_full_disk_a_clock_and_a_slow_link(self):
        one, two, three = nodes = self.cluster()
        self.cut(three, [one, two])
        self.await_findings(two, ("split", "critical", ["n3"]))
        self.await_findings(three, ("split", "critical", ["n3"]))
        self.cut(three, [])
        settle(nodes)
        self.await_findings(three)

        two.api("faults", "POST", {"disk": {"full": True}, "clock_jump_ms": -90_000})
        self.await_findings(one, ("disk_full", "warning", ["n2"]), ("clock_skew", "warning", ["n2"]))
        two.api("faults", "POST", {"clear": True, "links": [{"peer": peer, "delay_ms": 1200} for peer in ("n1", "n3")]})
        self.await_findings(one, ("slow_link", "warning", ["n2"]))

    def test_the_remedies_of_a_local_cluster_work_as_printed(self):
        folder = ["--dir", self.box.folder / "local"]
        self.assertIn("not_managed", self.said(3, "health", *folder))
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop", *folder)
        self.said(0, "cluster", "start", "--detach", "--nodes", 4, "--base-port", 0, *folder)
        for act, node in (("kill", "n1"), ("stop", "n2"), ("pause", "n3")):
            self.said(0, "cluster", act, node, *folder)

        def health():
            return json.loads(self.box.run("ringctl", "health", "--json", *folder).stdout)

        for code in ("node_paused", "node_down"):
            first = health()["findings"][0]
            self.assertEqual(first["code"], code)
            self.said(0, *first["remedy"]["command"])
        wait_for("all is well", lambda: not health()["findings"])


if __name__ == "__main__":
    unittest.main()
