# SPDX-License-Identifier: GPL-3.0-or-later
"""Counters, sets and maps on real nodes, through ringctl and HTTP."""

import json
import shlex
import threading
import unittest
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

from usage import Node, Usage, settle, wait_for

PREFIXES = "ordinary/", "strict/"


def values(node: Node, key: str, query: str = "") -> list[Any]:
    return [json.loads(sibling["value"]) for sibling in node.read(key.encode(), query)["siblings"]]


@contextmanager
def busy(node: Node, path: str, body: object = None) -> Iterator[list[int]]:
    """Repeats an increment meanwhile. The list gets the sum of each."""
    sums: list[int] = []
    stop = threading.Event()

    def count() -> None:
        while not stop.is_set():
            sums.append(node.api(path, "POST", body)["sum"])

    with ThreadPoolExecutor() as pool:
        counting = [pool.submit(count) for _ in range(3)]
        try:
            wait_for("the counter is busy", lambda: sums)
            yield sums
        finally:
            stop.set()
        for each in counting:
            each.result()


class Commands(Usage):
    def ctl(self, line: str, code: int = 0) -> str:
        return str(self.said(code, *shlex.split(line))).strip()


class Split(Commands):
    def test_both_sides_take_updates_and_a_heal_joins_them(self) -> None:
        nodes = one, two, three = self.cluster("--strict", "strict/", "--durability", "relaxed")
        for line in ("set add cart milk tea jam", "map set user name Ada city Rome", "set add old a b", "counter add reset 100",
                     "counter add strict/n 1"):
            self.ctl(f"{line} --quorum 3")
        self.cut(three, [one, two])
        for node, times in (one, 5), (two, 5), (three, 7):
            for _ in range(times):
                node.api(f"counter/likes?w={len(node.reaches())}", "POST")
        for line in ("set remove cart milk tea", "map add user visits 10", "map remove user city", "delete old", "delete reset",
                     "counter add strict/n 1", "counter add mixed 4", "counter add kinds 4"):
            self.ctl(line)
        for line in ("set add cart tea oil", "set remove cart jam", "map add user visits 7", "map set user name Eve",
                     "set add old c", "counter add reset 3", "put mixed 9", "set add kinds a"):
            self.ctl(f"{line} --quorum 1 --url {three.url}")
        self.ctl(f"counter add strict/n 1 --url {three.url}", 4)
        self.assertEqual([values(node, "likes", "?r=1") for node in nodes], [[10], [10], [7]])

        self.cut(three, [])
        settle(nodes)
        for key, wanted in {"likes": [17], "cart": [["oil", "tea"]], "user": [{"name": "Eve", "visits": 17}], "old": [["c"]],
                            "reset": [3], "strict/n": [2], "mixed": [4, 9], "kinds": [4, ["a"]]}.items():
            for node in nodes:
                self.assertCountEqual(values(node, key, "?r=3"), wanted, key)
        wait_for("only different kinds are conflicts", lambda: all(
            {each["key"] for each in node.api("conflicts")["conflicts"]} == {"mixed", "kinds"} for node in nodes))
        self.ctl("counter add kinds 1", 6)
        for key in "mixed", "kinds":
            self.ctl(f"resolve {key} --quorum 3 --take {values(one, key).index(4) + 1}")
            self.assertEqual(self.ctl(f"counter add {key} 1"), "5")

    def test_an_increment_in_doubt_is_repeated_only_by_the_user(self) -> None:
        node = self.serve("--enable-fault-injection")
        self.ctl("counter add n 1")
        node.api("faults", "POST", {"disk": {"slow_ms": 3500}})
        failure = json.loads(self.ctl("counter add n 5 --timeout 1500 --json", 4))
        self.assertIn("may count twice", failure["message"])
        node.api("faults", "POST", {"clear": True})
        repeat = "counter", "add", "n", 5, "--id", failure["id"]
        wait_for("the repeat succeeds", lambda: self.box.run("ringctl", *repeat).returncode == 0)
        self.assertEqual(values(node, "n"), [6])


class OneNode(Commands):
    def setUp(self) -> None:
        super().setUp()
        self.node = self.serve("--strict", "strict/", "--max-value-bytes", 4096, "--durability", "relaxed", "--history", 4)

    def test_each_command_changes_what_get_prints(self) -> None:
        for key in PREFIXES:
            for line, wanted in (("counter add {} -5", "-5(a counter)"), ("counter add {} 7 --id a", "2(a counter)"),
                                 ("counter add --id a -- {} 7", "2(a counter)"), ("put {} -1 --replace", "-1"),
                                 ("delete {}", ""), ("set add {} é -1 é", '["-1","é"](a set)'),
                                 ("set add {} /w== --base64", '["-1","é",{"base64":"/w=="}](a set)'),
                                 ("set remove {} -1 é none", '[{"base64":"/w=="}](a set)'),
                                 ("set remove {} --base64 /w==", ""), ("map set {} a 007 -1 5", '{"-1":"5","a":"007"}(a map)'),
                                 ("map add {} -1 --timeout 9000 -2", '{"-1":3,"a":"007"}(a map)'), ("map remove {} a -1", "")):
                self.ctl(line.format(key))
                self.assertEqual(self.ctl(f"get {key}", 0 if wanted else 3), wanted or f"ringctl: There is no key {key}.")
            answer = json.loads(self.ctl(f"counter add {key} {-2**63} --json"))
            self.assertEqual((answer["key"], answer["sum"], "version" in answer), (key, -2**63, key == "strict/"))

    def test_a_refused_update_changes_nothing(self) -> None:
        for prefix in PREFIXES:
            for line in f"counter add {{}}c {2**63 - 1}", "set add {}s " + "a" * 20, "map set {}m a x", "put {}p 1":
                self.ctl(line.format(prefix))
            for line, code, text in (("set add {}c a", 6, "a counter, not a set"), ("counter add {}p 1", 6, "plain value"),
                                     ("map remove {}s a", 6, "a set, not a map"), ("counter add {}c 1", 6, "overflow"),
                                     ("map add {}m a 1", 6, "whole number"), ("set add {}s " + "x" * 4080, 1, "4096")):
                self.assertIn(text, self.ctl(line.format(prefix), code))
            for path, body in (("set/{}s", b"{"), ("set/{}s", b""), ("set/{}s", {"add": ["b", 1]}), ("set/{}s", {"put": ["b"]}),
                               ("map/{}m", {"set": {"b": {}}}), ("map/{}m", {"set": {"b": "y"}, "add": {"n": 0.5}}),
                               ("map/{}m", {"add": {"n": 2**63}}), ("counter/{}c?by=x", None), ("counter/{}c", b"-1")):
                self.assertEqual(self.node.call("POST", "/api/v1/" + path.format(prefix), body).status, 400, body)
            self.assertEqual([values(self.node, prefix + key) for key in "csmp"], [[2**63 - 1], [["a" * 20]], [{"a": "x"}], [1]])

    def test_a_wrong_command_line_is_explained(self) -> None:
        for line, text in (("counter add k -1.5", "whole number"), (f"counter add k {2**63}", "64 bits"), ("set add k", "MEMBER"),
                           ("map set k a 1 b", '"b" needs a value'), ("set add k ! --base64", "not base64"),
                           ("set add k a --ttl -1", "--ttl"), ("counter add k 1 --id", "--id"), ("set add k -x", "no option")):
            self.assertIn(text, self.ctl(line, 2))
        self.assertIn("ringctl counter add", self.ctl("incr k", 6))
        self.assertEqual(values(self.node, "k"), [])

    def test_an_expiry_stays_until_an_update_sets_another(self) -> None:
        for key in PREFIXES:
            for options, hours in ("--ttl 1h --keep-ttl", 1), ("", 1), ("--ttl 5h --keep-ttl", 1), ("--ttl 3h", 3):
                self.ctl(f"counter add {key} 1 {options}")
                self.assertEqual(round(self.node.read(key.encode())["siblings"][0]["ttl_s"] / 3600), hours)
            self.ctl(f"counter add {key} 1 --ttl 1s")
        for key in PREFIXES:
            wait_for("the counter has expired", lambda: not values(self.node, key))
            self.ctl(f"counter add {key} 1")
            self.assertEqual(self.ctl(f"get {key}"), "1(a counter)")

    def test_a_busy_counter_is_deleted_and_reset(self) -> None:
        for line in "delete n", "put n 0 --replace --content-type application/vnd.ringmaster.counter+json":
            self.ctl("counter add n 1000000000")
            with busy(self.node, "counter/n") as sums:
                self.ctl(line)
            self.assertEqual(sum(values(self.node, "n")), sum(each < 10**9 for each in sums))
        self.ctl("map set m a x")
        with busy(self.node, "map/m", {"add": {"n": 1}}):
            self.ctl("delete m")
        self.assertFalse(any("a" in fields for fields in values(self.node, "m")))

    def test_a_stray_put_is_resolved_without_losing_an_increment(self) -> None:
        self.ctl("counter add n 1")
        self.assertIn("2 siblings", self.ctl("put n -1"))
        self.ctl(f"resolve n --take {values(self.node, 'n').index(1) + 1}")
        self.assertEqual(values(self.node, "n"), [1])
        self.ctl("put n -1")
        self.assertIn("another kind", self.ctl("counter add n 1"))
        with busy(self.node, "counter/n") as sums:
            self.ctl("resolve n --take counter")
        self.assertEqual(values(self.node, "n"), [2 + len(sums)])

    def test_newest_chooses_among_siblings(self) -> None:
        for value in b"old", b"new":
            self.node.write(b"\xff?", value)
        self.assertEqual(self.node.call("DELETE", "/api/v1/kv/%FF%3F", None, {"X-Ring-Context": ""}).status, 200)
        self.assertEqual(self.ctl("get /z8= --key-base64 --newest --raw --quorum 1"), "new")
        self.ctl("get none --newest", 3)


if __name__ == "__main__":
    unittest.main()
