# SPDX-License-Identifier: GPL-3.0-or-later
"""A node with an unreadable block says so, and rebuilds its store when that does no harm."""

import shutil
import signal
import sqlite3
import unittest
from contextlib import closing

from bad_disk import files_of, spoil_a_block
from usage import Node, Usage, found, settle, wait_for

KEYS = [f"key{number:04}" for number in range(1000)]


def fill(node, keys, value="x" * 40, query=""):
    entries = [{"op": "put", "key": key, "value": value} for key in keys]
    results = node.api(f"batch?timeout_ms=30000{query}", "POST", {"entries": entries})["results"]
    assert {result["status"] for result in results} == {200}


def statuses(node, keys, query=""):
    entries = [{"op": "get", "key": key} for key in keys]
    return [each["status"] for each in node.api(f"batch?timeout_ms=30000{query}", "POST", {"entries": entries})["results"]]


def metrics(node):
    return node.call("GET", "/metrics").body.decode().splitlines()


class Rebuild(Usage):
    def filled_cluster(self):
        """The restart leaves all keys of the first node in blocks of its database file."""
        nodes = self.cluster()
        fill(nodes[0], KEYS, query="&w=3")
        nodes[0].stop()
        return nodes

    def single_node(self):
        node = self.serve()
        node.options.remove("--first-start")
        self.box.ctl("cluster", "finalize", "--yes")
        fill(node, KEYS)
        node.stop()
        return node

    def assert_rebuilt(self, nodes):
        self.await_text(nodes[0].log, "the store was rebuilt")
        wait_for("n1 is whole", lambda: nodes[0].call("GET", "/health").json.get("status") == "ok")
        settle(nodes)
        self.assertEqual(set(statuses(nodes[0], KEYS, "&r=3")), {200})
        self.assertIn("ringmaster_store_rebuilds_total 1", metrics(nodes[0]))
        self.assertIn("the store of n1 was damaged, and was rebuilt", " ".join(self.box.ctl("status").split()))
        self.box.ctl("scrub")

    def test_damage_that_a_start_finds(self):
        nodes = self.filled_cluster()
        spoil_a_block(nodes[0], b"key")
        nodes[0].start(nodes)
        self.assert_rebuilt(nodes)

    def test_a_node_whose_folder_is_deleted_stops_and_is_refilled(self):
        nodes = self.cluster()
        nodes[0].write(b"k", b"v", query="?w=3")
        shutil.rmtree(nodes[2].data)
        wait_for("n3 has ended", lambda: nodes[2].process.poll() is not None)
        self.assertEqual(nodes[2].process.returncode, 5)
        self.assertIn("were deleted or replaced while the node ran", nodes[2].log.read_text())
        nodes[2].start(nodes)
        settle(nodes)
        wait_for("n3 has the key again", lambda: [each["keys"] for each in nodes[2].api("members")["members"]] == [1, 1, 1])

    def test_a_running_node_waits_until_no_other_is_down(self):
        one, _, three = nodes = self.filled_cluster()
        one.start(nodes)
        settle(nodes)
        three.stop(signal.SIGKILL)
        spoil_a_block(one, b"key")
        self.assertIn("store of n1 cannot be read", " ".join(self.said(1, "scrub").split()))
        self.await_text(one.log, "Start or remove n3")
        self.assertIn("is damaged", one.call("GET", "/health").json["storage"])
        self.assertIn("ringmaster_storage_damaged 1", metrics(one))
        self.assertIn("parts of the store of n1 cannot be read", " ".join(self.box.run("ringctl", "status").stdout.split()))
        three.start(nodes)
        self.assert_rebuilt(nodes)

    def test_a_store_from_before_the_cluster_grew_gives_no_number_twice(self):
        one, two, three = nodes = [self.node_with_redis(name, "--strict", "count") for name in ("n1", "n2", "n3")]
        found([one])
        alone = files_of(one)
        for count in 2, 3:
            nodes[count - 1].start([one])
            settle(nodes[:count])
        wait_for("the votes have moved", lambda: not any(node.api("members").get("moving_votes") for node in nodes))
        three.stop(signal.SIGKILL)
        one.api("incr/count?timeout_ms=30000", "POST")
        one.end(signal.SIGKILL)
        two.stop(signal.SIGKILL)
        for name in "ringmaster.db", "ringmaster.db-wal":
            (one.data / name).write_bytes(alone[name])
        one.start()
        self.await_text(one.log, "writes may be missing")
        three.start()
        wait_for("n1 and n3 meet", lambda: "n3" in one.reaches())
        self.assertNotEqual(one.call("POST", "/api/v1/incr/count?timeout_ms=500").status, 200)
        two.start()
        settle(nodes)
        self.assertEqual(one.api("incr/count?timeout_ms=30000", "POST")["siblings"][0]["value"], "2")

    def test_the_only_copy_is_rebuilt_on_command_and_the_loss_is_reported(self):
        node = self.single_node()
        lost = [key.decode() for key in spoil_a_block(node, b"key")]
        node.start()
        self.await_text(node.log, "start the node once with --rebuild")
        self.assertFalse({200, 404} & set(statuses(node, lost)))
        node.stop()
        node.options.append("--rebuild")
        node.start()
        self.await_text(node.log, "have lost data in")
        settle([node])
        self.assertIn("POSSIBLE DATA LOSS", self.box.run("ringctl", "status").stdout)
        self.assertEqual([key for key, status in zip(KEYS, statuses(node, KEYS)) if status != 200], sorted(lost))
        self.box.ctl("backup", "backup")

    def test_a_copy_by_the_backup_call_of_sqlite_opens_if_it_is_trusted(self):
        node = self.single_node()
        node.start()
        settle([node])
        batches = iter(range(10_000))

        def is_journal_on_sheets():
            fill(node, [f"late/{next(batches)}"], "x" * 100_000)
            return source.execute("SELECT count(*) FROM sqlite_master WHERE name = 'sheets'").fetchone()[0]

        copy = Node(self.box, "n1", node.options)
        copy.data = self.box.folder / "copy"
        copy.data.mkdir()
        with closing(sqlite3.connect(f"file:{node.data}/ringmaster.db?mode=ro", uri=True)) as source, \
                closing(sqlite3.connect(copy.data / "ringmaster.db")) as target:
            wait_for("the journal is on sheets", is_journal_on_sheets)
            source.backup(target)
        node.stop()
        self.assertIn("ringmaster.db-sheets", self.said(3, *copy.arguments(), program="ringnode"))
        copy.options.append("--trust-copy")
        copy.start()
        settle([copy])
        self.assertEqual(set(statuses(copy, KEYS)), {200})


if __name__ == "__main__":
    unittest.main()
