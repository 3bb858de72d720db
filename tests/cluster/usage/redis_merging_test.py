# SPDX-License-Identifier: GPL-3.0-or-later
"""Hashes and sets of the Redis port are values that merge themselves."""

import json
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from resp import Resp
from usage import Node, Usage, settle, wait_for


def run(client: Resp, commands: str) -> list[Any]:
    return [client(*command.split()) for command in commands.split(";")]


def values(node: Node, key: str) -> list[Any]:
    return [json.loads(sibling["value"]) for sibling in node.read(key.encode())["siblings"]]


class MergingValues(Usage):
    def clients(self, nodes: list[Any]) -> list[Resp]:
        return [Resp(self.box, node.redis) for node in nodes]

    def alone(self, *options: object) -> tuple[Node, Resp]:
        nodes = self.cluster("--replicas", 1, "--strict", "s", *options, size=1)
        return nodes[0], self.clients(nodes)[0]

    def test_both_sides_of_a_split_merge(self) -> None:
        one, two = nodes = self.cluster("--replicas", 2, "--read-quorum", 1, "--write-quorum", 1, size=2)
        left, right = self.clients(nodes)
        one.api("counter/n?by=0", "POST")
        run(left, "HSET h n 100 old x; SADD cart milk tea jam; SADD gone a; SADD renewed a b; SADD emptied a b")
        wait_for("both have all", lambda: all(
            replica[-1] == 1 for key in "n h cart gone renewed emptied".split() for replica in left("RING.PLACEMENT", key)[3]))
        self.cut(one, [two])
        for client, count in (left, 10), (right, 7):
            replies = [run(client, "INCR n; HINCRBY h n 1; HINCRBY new n 1") for _ in range(count)]
            self.assertEqual(replies[-1], [count, 100 + count, count])
        run(left, "HDEL h old; HSET h a 1; SREM cart milk jam; SADD cart eggs; DEL gone; SREM renewed a; SREM emptied a;"
                  "SET mixed text; HSET types f v")
        run(right, "HSET h b 2; MULTI; SADD cart jam; SADD cart rice; EXEC; SADD gone b;"
                   "EXPIRE renewed 1000; SREM emptied b; SADD mixed a; SADD types a")
        two.api("ttl/renewed?ttl_s=2000", "PUT")
        self.cut(one, [])
        settle(nodes)
        conflict = "-CONFLICT 2 versions; use RING.GET"
        wanted = {"GET n": b"17", "HGET new n": b"17", "HGETALL h": b"a 1 b 2 n 117".split(),
                  "SMEMBERS cart": b"eggs jam rice tea".split(), "SMEMBERS gone": [b"b"], "SMEMBERS renewed": [b"b"],
                  "SCARD emptied": 0, "SCARD mixed": conflict, "HLEN types": conflict}
        for command, reply in wanted.items():
            wait_for(f"{command} gives {reply!r}", lambda: two.read(command.split()[1].encode(), "?r=2")
                     and run(left, command) == run(right, command) == [reply])
        self.assertEqual(run(left, "INCR n; SPOP emptied; SADD emptied c; CLIENT SIBLINGS NEWEST; SADD mixed b; SADD types b"),
                         [18, None, 1, "+OK", 1, 1])
        for key in "mixed", "types":
            wait_for("one value stays", lambda: len(one.read(key.encode())["siblings"]) == 1)
            self.assertEqual(values(one, key), [["a", "b"]])

    def test_many_clients_get_exact_replies_from_one_key(self) -> None:
        clients = self.clients(self.cluster("--strict", "s", size=4) * 3)

        def together(command: str) -> list[Any]:
            with ThreadPoolExecutor(len(clients)) as pool:
                return sum(pool.map(lambda client: [client(*command.format(n).split()) for n in range(20)], clients), [])

        for key in "o", "s":
            self.assertEqual(sum(together(f"SADD {key} {{}}")), 20)
            self.assertCountEqual(filter(None, together(f"SPOP {key}")), [b"%d" % n for n in range(20)])
            self.assertCountEqual(together(f"HINCRBY {key} n 1"), range(1, 20 * len(clients) + 1))

    def test_http_and_redis_share_the_values(self) -> None:
        node, client = self.alone()
        for key in "o", "s":
            node.api(f"counter/{key}?by=5&ttl_s=1000", "POST")
            end = client("PEXPIRETIME", key)
            self.assertEqual(run(client, f"TYPE {key}; MGET {key}; INCR {key}; DECRBY {key} 6; PEXPIRETIME {key}; PERSIST {key}"),
                             ["+string", [b"5"], 6, 0, end, 1])
            self.assertEqual(node.api(f"counter/{key}?by=2", "POST")["sum"], 2)
            self.assertRegex(client("HGET", key, ""), "^-WRONGTYPE")
            self.assertEqual(run(client, f"APPEND {key} x; GETDEL {key}; HSET {key} name Ada; HINCRBY {key} n 1"),
                             [2, b"2x", 1, 1])
            client("WATCH", key)
            node.api(f"map/{key}", "POST", {"add": {"n": 2}})
            self.assertEqual(run(client, f"MULTI; HDEL {key} n; EXEC; HGET {key} n")[2:], ["*-1", b"3"])
            self.assertEqual(values(node, key), [{"n": 3, "name": "Ada"}])
            client("PEXPIRE", key, 20)
            wait_for("the hash expires", lambda: client("HLEN", key) == 0)
            self.assertEqual(run(client, f"HINCRBY {key} n 1; HGETALL {key}; TTL {key}"), [1, [b"n", b"1"], -1])

    def test_a_write_beyond_the_limit_fails_alone(self) -> None:
        node, client = self.alone("--max-value-bytes", 4096)
        others = self.clients([node] * 8)
        for key in "o", "s":
            client("HSET", key, "large", "x" * 3000)
            for number, other in enumerate(others):
                other.send(["HSET", key, "more", "x" * 3000] if number == 4 else ["HINCRBY", key, "n", 1])
            replies = [other.reply() for other in others]
            self.assertIn("Nothing was written", replies.pop(4))
            self.assertCountEqual(replies, range(1, 8))
            endless = "for i = 1, 1e9 do redis.call('hset', KEYS[1], i, i) end"
            self.assertIn("Nothing was written", client("EVAL", endless, 1, key))
            self.assertEqual(client("HKEYS", key), [b"large", b"n"])

    def test_draws_are_random_and_replies_bounded(self) -> None:
        _, client = self.alone()
        run(client, "SADD k a b c; HSET h f " + "x" * 100_000)
        self.assertEqual(set(client("SRANDMEMBER", "k", -100_000)), {b"a", b"b", b"c"})
        self.assertEqual({b"".join(sorted(client("SRANDMEMBER", "k", 2))) for _ in range(200)}, {b"ab", b"ac", b"bc"})
        for command, error in (("SRANDMEMBER k -100001", "out of range"), (f"HRANDFIELD h {-2**63}", "out of range"),
                               ("HRANDFIELD h -1000 WITHVALUES", "too large"), ("HMGET h" + " f" * 1000, "too large"),
                               ("SUNION k other", "several sets"), ("SMOVE k other a", "several sets")):
            self.assertIn(error, run(client, command)[0])
        self.assertCountEqual(client("SPOP", "k", 2) + client("SPOP", "k", 2**63 - 1), [b"a", b"b", b"c"])


if __name__ == "__main__":
    unittest.main()
