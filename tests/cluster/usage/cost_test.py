# SPDX-License-Identifier: GPL-3.0-or-later
"""What pipelines, scans and a single node cost, counted in commits, calls and layouts instead of time."""

import unittest

from resp import Resp
from usage import Usage, wait_for


class Cost(Usage):
    def alone(self, *options):
        node = self.cluster("--replicas", 1, *options, size=1)[0]
        return node, Resp(self.box, node.redis)

    def test_a_pipeline_on_one_key_shares_its_commits(self):
        node, client = self.alone()
        before = node.api("stats")["storage"]["commits"]
        replies = client.pipeline([command for n in range(300) for command in (["SADD", "tags", n], ["SCARD", "tags"])])
        self.assertEqual(replies, [reply for n in range(300) for reply in (1, n + 1)])
        self.assertLess(node.api("stats")["storage"]["commits"] - before, 30)

    def test_a_refused_write_fails_no_neighbour_in_its_pipeline(self):
        _, client = self.alone("--max-value-bytes", 4096)
        replies = client.pipeline([["HSET", "k", "a", "x" * 3000], ["HLEN", "k"], ["HSET", "k", "b", "x" * 1094],
                                   ["HLEN", "k"], ["HSET", "k", "c", 1], ["HKEYS", "k"]])
        self.assertIn("Nothing was written", replies.pop(2))
        self.assertEqual(replies, [1, 1, 1, 1, [b"a", b"c"]])

    def test_reads_behind_a_write_wait_for_a_slow_client(self):
        node, client = self.alone()
        value = b"v" * 1_000_000
        client.send(["SET", "k", value], *[["GET", "k"]] * 400)  # more than --client-memory
        wait_for("the value is stored", lambda: Resp(self.box, node.redis)("EXISTS", "k") == 1)
        self.assertEqual(client.reply(), "+OK")
        self.assertEqual([reply[:200] for _ in range(400) if (reply := client.reply()) != value], [])

    def test_a_waiting_command_keeps_the_protocol_in_which_it_was_sent(self):
        _, client = self.alone()
        replies = client.pipeline([["SET", "k", 1], ["DEL", "k"], ["HSET", "k", "f", "v"], ["HGETALL", "k"], ["HELLO", 3],
                                   ["HGETALL", "k"]])
        self.assertEqual((replies[3], replies[5]), ([b"f", b"v"], {b"f": b"v"}))

    def test_a_scan_takes_few_keys_from_an_index_and_many_from_the_ring(self):
        _, client = self.alone("--index=")
        wait_for("the index is complete", lambda: client("SET", "few/0", 1) and client("SCAN", 0, "MATCH", "few/*")[0] == b"0")
        for first in range(0, 12_000, 1000):
            client("MSET", *(word for n in range(first, first + 1000) for word in (f"many/{n}", 1)))
        client("MSET", *(word for n in range(1500) for word in (f"few/{n}", 1)))
        cursor, keys = client("SCAN", 0, "MATCH", "few/*7")
        self.assertEqual((cursor, len(keys)), (b"0", 150))
        cursor, keys = client("SCAN", 0, "MATCH", "many/*", "COUNT", 1000)
        while cursor != b"0":
            cursor, more = client("SCAN", cursor, "MATCH", "many/*", "COUNT", 1000)
            keys += more
        self.assertCountEqual(keys, [b"many/%d" % n for n in range(12_000)])


if __name__ == "__main__":
    unittest.main()
