# SPDX-License-Identifier: GPL-3.0-or-later
"""The counters, sets, maps and indexes of each release keep their content, and take further writes."""

import json
import unittest

from processes import Node, found, wait_for
from stored_data_test import StoredTest, alive
from stored_format import NAMES
from stored_merging import STRICT_COUNTER, indexed, start, update


def value_of(node, key):
    sibling, = [each for each in node.read(key)["siblings"] if not each.get("deleted")]
    return json.loads(sibling["value"])


def indexes_of(node):
    return [each["prefix"] for each in node.api("members")["indexed_prefixes"]]


class MergingTest(StoredTest):
    def test_each_node_alone_has_its_side_of_the_split(self):
        self.on_each("merging", self.check_nodes)

    def test_the_sides_merge_and_take_updates_before_and_after_finalize(self):
        self.on_each("merging", self.check_cluster)

    def test_a_backup_brings_the_types_and_the_indexes(self):
        self.on_each("merging", self.check_backup)

    def test_an_export_brings_the_types(self):
        self.on_each("merging", self.check_export)

    def check_range(self, node, quorum, items):
        wait_for(f"{node.name} answers a range", lambda: indexed(node, quorum))
        self.assertEqual(indexed(node, quorum), [item for item in items if alive(item["values"])], node.name)

    def check_updates(self, node, quorum):
        keys = b"m/counter", STRICT_COUNTER, b"m/large", b"m/map"
        counter, strict, members, fields = (value_of(node, key) for key in keys)
        for key in keys[:2]:
            update(node, "counter", key.decode(), 1, quorum)
        update(node, "set", "m/large", {"remove": members[:1]}, quorum)
        update(node, "map", "m/map", {"set": {"city": f"A{counter}"}, "add": {"visits": 1}}, quorum)
        self.assertEqual([value_of(node, key) for key in keys],
                         [counter + 1, strict + 1, members[1:], fields | {"city": f"A{counter}", "visits": fields["visits"] + 1}])

    def check_nodes(self, sandbox, record):
        nodes = [Node(sandbox, name, [*record["options"].split(), "--trust-copy"]) for name in NAMES]
        for node in nodes:
            node.start()
        for node in nodes:
            self.check_range(node, 1, record[node.name])
            self.check_integrity(node)

    def check_cluster(self, sandbox, record):
        nodes = [Node(sandbox, name, record["options"].split()) for name in NAMES]
        start(nodes)
        for node in nodes:
            self.assertEqual(indexes_of(node), record["indexes"])
            self.check_range(node, 3, record["merged"])
            wait_for("the strict counter is right", lambda: value_of(node, STRICT_COUNTER) == 100)
        self.check_updates(nodes[0], "w=3")
        sandbox.ctl("cluster", "finalize", "--yes", "--url", nodes[0].url)
        self.check_updates(nodes[2], "w=3")
        update(nodes[1], "set", "m/set", {"add": ["unseen"]})
        nodes[1].write(b"m/set", None, record["context_of_set"], "?w=3")
        self.assertEqual(value_of(nodes[0], b"m/set"), ["unseen"])

    def check_backup(self, sandbox, record):
        node = Node(sandbox, "new", ["--replicas", 1, "--first-start"])
        found([node])
        sandbox.ctl("restore", "backup", "--yes", "--url", node.url)
        self.assertEqual(indexes_of(node), record["indexes"])
        self.check_range(node, 1, record["merged"])
        self.check_updates(node, "w=1")

    def check_export(self, sandbox, record):
        def without_expiry(items):  # an export has the time that was left
            return [(item["key"], each["value"], each.get("content_type")) for item in items for each in item["values"]]

        node = Node(sandbox, "new", ["--replicas", 1, "--first-start", "--strict", "strict/"])
        found([node])
        sandbox.ctl("import", "export.jsonl", "--url", node.url)
        sandbox.ctl("index", "add", "m/", "--url", node.url)
        self.assertEqual(without_expiry(indexed(node, 1)), without_expiry(record["merged"]))
        self.check_updates(node, "w=1")


if __name__ == "__main__":
    unittest.main()
