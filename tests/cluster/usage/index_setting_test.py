# SPDX-License-Identifier: GPL-3.0-or-later
"""How a cluster gets, keeps and loses its indexes: ringctl index, --index, backups and upgrades."""

import itertools
import json
import signal
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from usage import Node, Usage, found, settle, wait_for
from processes import WAIT_SECONDS, Refused


def keys(node: Node, prefix: bytes = b"") -> list[str]:
    return [item["key"] for item in node.range(prefix)]


def prefixes(node: Node) -> list[str]:
    return [index["prefix"] for index in node.api("indexes")["indexes"]]


def states(node: Node) -> set[str]:
    return {member["state"] for index in node.api("indexes")["indexes"] for member in index["members"]}


def await_complete(node: Node) -> None:
    wait_for(f"{node.name} sees complete indexes", lambda: states(node) == {"complete"})


def write_until(node: Node, stop: threading.Event) -> set[str]:
    acknowledged = set()
    for number in itertools.takewhile(lambda _: not stop.is_set(), itertools.count()):
        with suppress(Refused):
            node.write(b"k/new%d" % number, b"v")
            acknowledged.add(f"k/new{number}")
    return acknowledged


class Commands(Usage):
    def test_an_index_is_added_listed_and_removed(self) -> None:
        node = self.serve()
        for key in b"a/2", b"b", b"a/1":
            node.write(key, b"v")
        self.assertIn("No key is indexed", self.said(0, "index", "list"))
        self.assertEqual(self.box.ctl("index", "add", "a/"), 'The index of "a/" is complete on n1.\n')
        self.assertEqual(keys(node, b"a/"), ["a/1", "a/2"])
        self.assertIn('indexed prefixes: "a/"', self.box.ctl("status"))
        index = {"prefix": "a/", "complete": True, "members": [{"node": "n1", "state": "complete", "percent": 100}]}
        self.assertEqual(json.loads(self.box.ctl("index", "add", "a/", "--json")), index)
        self.assertEqual(json.loads(self.box.ctl("index", "list", "--json")), {"indexes": [index]})
        self.assertEqual(json.loads(self.box.ctl("status", "--json"))["indexed_prefixes"], [{"prefix": "a/"}])
        self.assertIn("bytes each", self.said(2, "index", "add", "x" * 256))
        self.said(0, "index", "add", "")
        self.assertIn("stay indexed", self.said(0, "index", "remove", "a/"))
        self.said(3, "index", "remove", "a/")
        self.assertRegex(self.box.ctl("index", "list"), r"'' \(all keys\) +complete")
        self.assertEqual(json.loads(self.box.ctl("index", "remove", "", "--json")), {"indexes": []})

    def test_adding_under_load_survives_the_kill_of_the_asked_node(self) -> None:
        one, two, _ = nodes = self.cluster("--durability", "relaxed")
        old = {f"k/{number}" for number in range(4000)}
        self.box.ctl("import", self.save("old.tsv", "".join(f"{key}\tv\n" for key in old)))
        one.api("faults", "POST", {"disk": {"slow_ms": 1000}})  # for each of its steps
        output, stop = self.box.folder / "add.log", threading.Event()
        load = self.enterContext(ThreadPoolExecutor()).submit(write_until, two, stop)
        self.addCleanup(stop.set)
        adding = self.box.spawn([self.box.programs / "ringctl", "index", "add", "k/", "--url", one.url], output)
        self.await_text(output, "indexing: n1")
        one.stop(signal.SIGKILL)
        self.assertEqual(adding.wait(WAIT_SECONDS), 0, output.read_text())
        self.assertIn("n2, n3.", output.read_text())
        one.start(nodes)
        settle(nodes)
        self.assertIn("complete on n1, n2, n3", self.said(0, "index", "add", "k/"))
        stop.set()
        written = old | load.result()
        listed = keys(one, b"k/")
        self.assertEqual((written - set(listed), listed), (set(), sorted(set(listed))))

    def test_members_that_cannot_build_are_named_and_follow_later(self) -> None:
        one, two, three = nodes = self.cluster()
        one.write(b"a", b"v", query="?w=3")
        one.api("faults", "POST", {"disk": {"full": True}})
        self.assertIn("Free disk space on n1", self.said(1, "index", "add", "a"))
        one.api("faults", "POST", {"clear": True})
        await_complete(one)
        three.stop(signal.SIGKILL)
        self.assertIn("n3 cannot be reached", self.said(0, "index", "add", "b"))
        two.stop(signal.SIGKILL)
        self.assertIn("ranges fail", self.said(4, "index", "add", "c"))
        for node in two, three:
            node.start(nodes)
        await_complete(one)
        self.assertEqual(prefixes(three), ["a", "b", "c"])


class Founding(Usage):
    def test_the_option_does_not_bring_a_removed_index_back(self) -> None:
        node = self.serve("--index", "b/,a/")
        self.assertEqual(prefixes(node), ["a/", "b/"])
        self.said(0, "index", "remove", "a/")
        node.stop()
        node.options.remove("--first-start")
        found([node])
        self.assertEqual(prefixes(node), ["b/"])

    def test_a_variable_means_all_keys_only_with_quotes(self) -> None:
        for name, value, expected in ("n1", "''", [""]), ("n2", "", []):
            self.box.environment["RINGNODE_INDEX"] = value
            self.assertEqual(prefixes(self.serve(name=name)), expected)

    def test_wrong_prefixes_are_refused(self) -> None:
        for wrong in "a,", "a*", "x" * 300:
            self.assertIn("--index", self.said(2, "--name", "n", "--data", "n", "--index", wrong, program="ringnode"))
            self.assertIn("indexed prefixes", self.said(2, "cluster", "start", "--dir", "./c", "--index", wrong))

    def test_a_local_cluster_is_founded_with_an_index(self) -> None:
        del self.box.environment["RINGCTL_URL"]
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop", "--dir", "./c")
        self.box.ctl("cluster", "start", "--dir", "./c", "--nodes", 2, "--base-port", 0, "--index", "", "--detach")
        self.assertIn("all keys are indexed", self.box.run("ringctl", "status", "--dir", "./c").stdout)
        self.assertIn("ringctl index", self.said(2, "cluster", "configure", "--dir", "./c", "--set", "index=a", "--yes"))


class Backups(Usage):
    def setUp(self) -> None:
        super().setUp()
        self.source = self.serve("--index", "a/,b/")
        self.source.write(b"a/1", b"v")
        self.assertIn('"a/", "b/" are indexed', self.box.ctl("backup", "saved"))

    def test_a_new_cluster_gets_the_indexes_of_the_restored_keys(self) -> None:
        node = self.serve(name="m1")
        self.assertIn('"a/", "b/" get an index', self.box.ctl("restore", "saved", "--dry-run"))
        self.assertEqual(prefixes(node), [])
        for options, added in (["--prefix", "a/1"], "a/"), ([], "b/"):
            report = json.loads(self.box.ctl("restore", "saved", "--yes", "--json", *options))
            self.assertEqual(report["missing_indexes"], {"added": [{"prefix": added}], "left_out": []})
        await_complete(node)
        self.assertEqual((prefixes(node), keys(node, b"a/")), (["a/", "b/"], ["a/1"]))

    def test_a_removed_index_returns_only_with_deleted_keys(self) -> None:
        self.said(0, "index", "remove", "a/")
        self.assertIn("It was removed since", self.said(0, "restore", "saved"))
        self.assertEqual(prefixes(self.source), ["b/"])
        self.said(0, "restore", "saved", "--undelete", "--yes")
        self.assertEqual(prefixes(self.source), ["a/", "b/"])


if __name__ == "__main__":
    unittest.main()
