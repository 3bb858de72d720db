# SPDX-License-Identifier: GPL-3.0-or-later
"""Strict keys, as programs and operators use them."""

import json
import signal
import unittest
from concurrent.futures import ThreadPoolExecutor

from usage import Usage, found, settle, wait_for


def put(node, key, value=b"v", **headers):
    return node.call("PUT", f"/api/v1/kv/{key}", value, {name.replace("_", "-"): text for name, text in headers.items()})


class StrictKeys(Usage):
    def test_a_prefix_is_added_only_while_it_has_no_keys(self):
        self.cluster()
        self.said(0, "put", "lock/a", "ordinary")
        self.assertIn("not strict", self.said(6, "incr", "lock/n"))
        self.assertIn("Keys exist", self.said(6, "strict", "add", "lock/"))
        self.said(0, "delete", "lock/a", "--quorum", 3)
        self.said(0, "strict", "add", "lock/")
        self.assertEqual(self.box.ctl("strict", "list"), "lock/\n")
        self.assertIn('strict prefixes: "lock/"', self.box.ctl("status"))
        self.assertIn("missing for all strict keys", self.box.ctl("cluster", "whatif", "--lose", "n1,n2"))
        self.said(0, "put", "lock/a", "one")
        self.said(0, "put", "lock/a", "two")
        self.said(3, "strict", "remove", "lock")
        self.said(0, "strict", "remove", "lock/")
        self.assertEqual(self.box.ctl("get", "lock/a"), "two")

    def test_a_stray_comma_does_not_make_all_keys_strict(self):
        self.assertIn("--strict", self.said(2, "--name", "n", "--data", "n", "--strict", "a,", program="ringnode"))

    def test_conditions_hold_across_nodes(self):
        one, two, three = self.cluster("--strict", "")
        absent = one.read(b"k")
        first = put(two, "k", X_Ring_Context=absent["context"]).json
        for headers in {"X_Ring_Context": absent["context"]}, {"If_None_Match": "*"}, {"If_Match": absent["context"]}:
            refused = put(three, "k", **headers)
            self.assertEqual((refused.status, refused.json["version"]), (412, first["version"]))
        second = put(three, "k", If_Match=first["context"]).json
        deleted = one.write(b"k", None, second["context"])
        self.assertEqual(put(two, "k", If_Match=second["context"]).status, 412)
        lease = put(two, "k?ttl_s=1", If_None_Match="*").json
        wait_for("the lease ends", lambda: not one.read(b"k")["siblings"])
        self.assertEqual(put(two, "k", If_Match=lease["context"]).status, 412)
        versions = [each["version"] for each in (absent, first, second, deleted, lease, put(one, "k").json)]
        self.assertEqual(versions, sorted(set(versions)))
        for query in "w=1", "sloppy=true":
            self.assertEqual(put(one, f"k?{query}").status, 400)

    def test_a_cut_link_gives_each_lock_one_holder(self):
        one, two, three = self.cluster("--strict", "lock")
        self.cut(one, [two])
        with ThreadPoolExecutor(2) as pool:
            for race in range(60):
                both = [pool.submit(put, node, f"lock{race}", If_None_Match="*") for node in (one, two)]
                self.assertEqual(sorted(each.result().status for each in both), [200, 412])
        self.assertEqual(put(one, "lock").status, 200)
        wait_for("n1 has its own copy", lambda: one.read(b"lock", "?stale=true")["siblings"])
        self.cut(one, [two, three])
        wait_for("n1 is alone", lambda: one.reaches() == {"n1"})
        refused = put(one, "lock")
        self.assertEqual((refused.status, refused.json["may_exist"]), (503, False))
        self.said(4, "get", "lock", "--url", one.url)
        self.assertEqual(self.box.ctl("get", "lock", "--stale", "--url", one.url), "v")
        self.assertIn("no strict key is served", self.box.run("ringctl", "status").stdout)

    def test_an_increment_counts_once(self):
        nodes = self.cluster("--strict", "")
        self.assertEqual(self.box.ctl("incr", "n", "--by", "-5", "--id", "first"), "-5\n")
        for number in range(200):
            nodes[number % 3].api("incr/n", "POST", headers={"Idempotency-Key": str(number)})
        self.assertEqual(self.box.ctl("incr", "n", "--by", "-5", "--id", "first"), "-5\n")
        for node in nodes:
            node.stop(signal.SIGKILL)
        for node in nodes:
            node.start(nodes)
        settle(nodes)
        self.assertEqual(self.box.ctl("incr", "n", "--id", "190"), "186\n")
        self.assertIn("different write", self.said(6, "incr", "n", "--id", "190", "--by", 2))
        self.assertIn("overflow", self.said(6, "incr", "n", "--by", 2**63 - 1))
        self.assertEqual(self.box.ctl("get", "n"), "195")

    def test_a_restore_is_a_later_version_in_any_cluster(self):
        node = self.cluster("--strict", "")[0]
        saved = max(put(node, "k", b"saved").json["version"] for _ in range(50))
        held = max(put(node, "lock").json["version"] for _ in range(200))
        self.box.ctl("backup", "saved")
        put(node, "k", b"later")
        unsaved = max(put(node, "unsaved").json["version"] for _ in range(100))
        self.box.ctl("restore", "saved", "--yes")
        self.assertEqual(self.box.ctl("get", "k"), "later")
        self.box.ctl("restore", "saved", "--replace", "--yes")
        self.assertEqual(self.box.ctl("get", "k"), "saved")
        other = self.cluster("--strict", "", letter="m")[0]
        put(other, "lock", b"kept")
        self.box.ctl("restore", "saved", "--yes")
        self.assertGreater(other.read(b"k")["version"], saved)
        self.assertEqual(self.box.ctl("get", "lock"), "kept")
        self.assertGreater(put(other, "lock").json["version"], held)
        self.assertGreater(put(other, "unsaved").json["version"], unsaved)

    def test_a_released_lock_goes_on_counting_in_a_restored_cluster(self):
        node = self.cluster("--strict", "lock")[0]
        put(node, "ordinary")
        held = max(put(node, "lock").json["version"] for _ in range(50))
        self.box.ctl("delete", "lock")
        self.box.ctl("backup", "saved")
        others = self.cluster("--strict", "lock", letter="m")
        self.box.ctl("restore", "saved", "--yes")
        for node in others:
            node.stop(signal.SIGKILL)
        for node in others:
            node.start(others)
        settle(others)
        self.assertGreater(put(others[1], "lock").json["version"], held)

    def test_a_backup_and_an_export_have_the_writes_that_are_only_votes(self):
        one, *others = nodes = self.cluster("--strict", "")
        one.api("faults", "POST", {"links": [{"peer": node.name, "delay_ms": 300} for node in others]})
        leader_of = {key: one.api(f"placement/{key}")["preference_list"][0]["node"] for key in map(str, range(40))}
        key = next(key for key, leader in leader_of.items() if leader == "n1")
        self.assertEqual(put(one, key, b"paid").status, 200)
        one.end(signal.SIGKILL)
        for node in others:
            node.api("faults", "POST", {"disk": {"full": True}})
        self.box.environment["RINGCTL_URL"] = nodes[1].url
        self.box.ctl("backup", "saved")
        self.assertEqual(self.box.ctl("export", "-", "--format", "tsv"), f"{key}\tpaid\n")
        self.serve("--strict", "", name="m1")
        self.box.ctl("restore", "saved", "--yes")
        self.assertEqual(self.box.ctl("get", key), "paid")

    def test_a_join_ends_when_the_votes_have_moved(self):
        one, two, three = nodes = [self.node_with_redis(name, "--strict", "") for name in ("n1", "n2", "n3")]
        found([one, two])
        for node in one, two:
            node.api("faults", "POST", {"disk": {"slow_ms": 100}})
        three.start(nodes)
        settle(nodes)
        one.stop(signal.SIGKILL)
        self.assertEqual(self.box.ctl("incr", "n", "--url", three.url), "1\n")

    def test_two_dead_nodes_are_removed_one_after_the_other(self):
        one, *others = self.cluster("--strict", "")
        for node in others:
            node.stop(signal.SIGKILL)
        wait_for("n1 is alone", lambda: one.reaches() == {"n1"})
        for node in others:
            self.box.ctl("cluster", "remove", node.name, "--yes", "--force")
        self.assertEqual(self.box.ctl("incr", "n"), "1\n")

    def test_a_silent_leader_is_named(self):
        nodes = self.cluster("--strict", "")
        leader = put(nodes[0], "k").json["quorum"]["coordinator"]
        stopped, asked, _ = sorted(nodes, key=lambda node: node.name != leader)
        stopped.process.send_signal(signal.SIGSTOP)
        quorum = put(asked, "k?timeout_ms=100").json["quorum"]
        stopped.process.send_signal(signal.SIGCONT)
        self.assertEqual((quorum["n"], quorum["needed"], quorum["missing"][0]["node"]), (3, 2, leader))

    def test_the_commands_say_what_a_prefix_covers(self):
        self.cluster("--strict", "")
        self.assertIn("is no list", self.said(2, "strict", "add", "a,b"))
        self.said(0, "strict", "add", "a,b", "--literal")
        self.assertIn("stay strict", self.said(0, "strict", "remove", "a,b", "--literal"))
        self.assertIn("All keys are strict", self.said(2, "staleness"))

    def test_an_empty_context_releases_no_lock(self):
        self.cluster("--strict", "")
        self.said(0, "put", "lock", "alice")
        self.assertIn("--context", self.said(2, "delete", "lock", "--context", ""))
        self.said(2, "put", "lock", "bob", "--context", "")
        self.assertEqual(self.box.ctl("get", "lock"), "alice")

    def test_files_go_in_and_out(self):
        self.cluster("--strict", "")
        lines = [f"k{number}\tv{number}" for number in range(6000)]
        self.box.ctl("import", self.save("in.tsv", "\n".join(lines)))
        self.assertCountEqual(self.box.ctl("export", "-", "--format", "tsv").splitlines(), lines)

    def test_the_check_finds_a_broken_engine(self):
        self.box.environment["RINGMASTER_MUTANT"] = "ReadWithoutRound"
        nodes = [self.node_with_redis(f"n{number}", "--strict", "") for number in (1, 2, 3)]
        for count, node in enumerate(nodes, 1):
            node.program = self.box.programs / "../tests/ringnode_mutant"
            node.start(nodes[:count])
            settle(nodes[:count])
        self.cut(nodes[0], nodes[1:])
        report = self.box.run("ringctl", "check", "--strict", "--json", "--seconds", 60, "--url", nodes[1].url)
        self.assertEqual((report.returncode, json.loads(report.stdout)["verdict"]), (1, "violated"))


if __name__ == "__main__":
    unittest.main()
