# SPDX-License-Identifier: GPL-3.0-or-later
"""Listings use an index where it helps, and give the same answers without it."""

import json
import unittest

from indexed import Indexed, add_index, answers, numbered
from resp import Resp
from usage import settle

FEW = numbered("few/", 10)
INDEX_BUDGET = 10_000


class IndexedListings(Indexed):
    def setUp(self) -> None:
        super().setUp()
        [self.node] = self.cluster("--replicas", 1, "--durability", "relaxed", size=1)
        self.redis = Resp(self.box, self.node.redis)
        self.load([*FEW, *numbered("other/", 200)])

    def exported(self, prefix: str) -> list[str]:
        return sorted(json.loads(line)["key"] for line in self.lines("export", "-", "--prefix", prefix))

    def by_redis(self, pattern: str) -> list[str]:
        return [key.decode() for key in self.redis("KEYS", pattern)]

    def list_and_delete(self, prefix: str, keys: list[str]) -> None:
        self.assertEqual(self.lines("keys", "--sort", "--prefix", prefix), keys)
        self.assertEqual(self.exported(prefix), keys)
        self.assertEqual(sorted(self.by_redis(f"{prefix}*7")), keys[7::10])
        self.assertIn(f"deleted {len(keys)} of {len(keys)} keys", self.said(0, "delete", "--prefix", prefix, "--yes"))
        self.assertEqual(self.exported(prefix), [])

    def test_an_indexed_prefix_costs_only_its_keys(self) -> None:
        self.assertNotEqual(self.by_redis("few/*"), FEW)  # KEYS has no route metric, but only an index sorts
        add_index([self.node], "few/")
        self.assertEqual(self.by_redis("few/*"), FEW)
        self.list_and_delete("few/", FEW)
        self.assertEqual(answers(self.node, "keys"), 0)

    def test_searches_and_the_first_sorted_keys_use_the_index(self) -> None:
        searches = {"--sort --limit 3": FEW[:3], "--match few/*7": [FEW[7]], "--prefix few/ --contains v --limit 4": FEW[:4]}
        self.assertEqual({line: self.lines("keys", *line.split()) for line in searches}, searches)
        add_index([self.node], "")
        before = answers(self.node, "keys")
        self.assertEqual({line: self.lines("keys", *line.split()) for line in searches}, searches)
        self.assertEqual(answers(self.node, "keys"), before)

    def test_a_prefix_without_an_index_is_listed_from_the_ring(self) -> None:
        add_index([self.node], "few/00001")
        self.list_and_delete("few/", FEW)

    def test_all_keys_and_the_ring_order_need_no_range(self) -> None:
        commands = ["keys --prefix few/", "keys --sort", "export -"]
        without = [self.lines(*command.split()) for command in commands], self.by_redis("*")
        add_index([self.node], "")
        self.assertEqual(([self.lines(*command.split()) for command in commands], self.by_redis("*")), without)
        self.assertEqual(answers(self.node, "range"), 0)

    def test_the_ring_gives_the_keys_beyond_the_budget_once(self) -> None:
        add_index([self.node], "")
        keys = numbered("many/", INDEX_BUDGET + 50)
        self.load(keys)
        self.assertEqual((self.lines("keys", "--sort", "--limit", 11), answers(self.node, "keys")), ([*FEW, keys[0]], 0))
        self.list_and_delete("many/", keys)
        self.assertGreater(answers(self.node, "keys"), 0)

    def test_an_export_outlasts_its_index(self) -> None:
        add_index([self.node], "")
        keys = numbered("large/", 6000)
        self.load(keys, "v" * 400)
        export, first = self.begin("export", "-", "--prefix", "large/")
        self.node.api("indexes?prefix=", "DELETE")
        rest, errors = export.communicate()
        self.assertEqual(export.returncode, 0, errors)
        self.assertEqual(sorted(json.loads(line)["key"] for line in (first + rest).splitlines()), keys)
        self.assertGreater(answers(self.node, "keys"), 0)

    def test_an_unfinished_index_is_passed_over(self) -> None:
        second = self.node_with_redis("n2", "--replicas", 1)
        second.start([self.node])
        settle([self.node, second])
        second.api("faults", "POST", {"disk": {"full": True}})
        self.node.api("indexes?prefix=few/", "PUT")
        self.assertEqual((self.exported("few/"), sorted(self.by_redis("few/*"))), (FEW, FEW))
        self.said(4, "range", "few/")


if __name__ == "__main__":
    unittest.main()
