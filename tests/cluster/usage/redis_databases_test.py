# SPDX-License-Identifier: GPL-3.0-or-later
"""Each Redis database is a prefix, and a flush never reaches a database that the client did not mean."""

import shutil
import unittest

from resp import Resp
from usage import Usage, settle, wait_for


class Databases(Usage):
    def client(self, node, database):
        link = Resp(self.box, node.redis)
        self.assertEqual(link("SELECT", database), "+OK")
        return link

    def single(self, *options, letter="n"):
        return self.cluster("--replicas", 1, *options, size=1, letter=letter)[0]

    def cli(self, node, *words):
        return self.box.run(shutil.which("redis-cli"), "-h", node.redis[0], "-p", node.redis[1], *words).stdout.strip()

    def test_listings_and_flushes_cover_one_database(self):
        for letter, options in ("n", ()), ("m", ("--index", "")):
            node = self.single(*options, letter=letter)
            names = {0: [b"k", b"redis-db/01/k", b"redis-db/1", b"redis-db/16/k"], 1: [b"k", b"redis-db/15/k"], 15: [b"k"]}
            links = {number: self.client(node, number) for number in names}
            for number, link in links.items():
                link.pipeline([("SET", name, number) for name in names[number]])
            for number, link in links.items():
                self.assertEqual([sorted(link("KEYS", "*")), sorted(link("SCAN", 0)[1])], [names[number]] * 2)
                self.assertEqual([link("KEYS", "k*"), link("SCAN", 0, "MATCH", "k", "TYPE", "string")[1]], [[b"k"]] * 2)
                self.assertEqual((link("DBSIZE"), link("GET", "k")), (len(names[number]), b"%d" % number))
                self.assertIn(b"db%d:keys=%d," % (number, len(names[number])), link("INFO", "keyspace"))
            for number, flush, left in (1, "FLUSHDB", [4, 0, 1]), (0, "FLUSHDB", [0, 0, 1]), (1, "FLUSHALL", [0, 0, 0]):
                self.assertEqual(self.cli(node, "-n", number, flush), "OK")
                self.assertEqual([link("DBSIZE") for link in links.values()], left)

    def test_large_databases_are_counted_exactly(self):
        node = self.single("--durability", "relaxed")
        sizes = {0: 6000, 1: 14000, 2: 3}
        for number, size in sizes.items():
            self.client(node, number)("MSET", *(word for key in range(size) for word in (key, "v")))
        for number, size in sizes.items():
            self.assertEqual(self.client(node, number)("DBSIZE"), size)

    def test_scripts_and_transactions_use_the_names_of_the_client(self):
        node = self.single("--redis-multi", "key-by-key", "--strict", "redis-db/2/lock:")
        link = self.client(node, 2)
        script = "EVAL", "redis.call('set', 'lock:a', KEYS[1]) return redis.call('get', KEYS[1])", 1, "lock:a"
        self.assertEqual(link.pipeline([["MULTI"], script, ["MSET", "a", 1, "b", 2], ["EXEC"]])[-1], [b"lock:a", "+OK"])
        self.assertIn("version", node.read(b"redis-db/2/lock:a"))
        self.assertEqual(link.pipeline([["INCR", "b"], ["SELECT", 0], ["INCR", "b"]]), [3, "+OK", 1])

    def test_no_command_on_keys_follows_a_refused_select(self):
        node = self.single()
        link = self.client(node, 0)
        link("SET", "k", "v")
        for refused in "SELECT 99", "SELECT -1", "SELECT one", "SELECT", "MULTI;SELECT 1;EXEC":
            link.pipeline([each.split() for each in refused.split(";")])
            for command in "GET k;SET k w;DEL k;MGET k;EVAL return 0;KEYS *;SCAN 0;DBSIZE;FLUSHDB;FLUSHALL".split(";"):
                self.assertIn("has no database", link(*command.split()), command)
            self.assertEqual(link.pipeline([["PING"], ["SELECT", 0], ["GET", "k"]]), ["+PONG", "+OK", b"v"])
        self.assertIn("has no database", self.cli(node, "-n", 99, "FLUSHDB"))
        self.assertEqual((link("FLUSHDB"), link("GET", "k")), ("+OK", None))

    def test_the_switch_reaches_all_nodes_and_moves_no_key(self):
        nodes = self.cluster()
        self.client(nodes[2], 1)("SET", "k", "own")
        self.said(0, "redis", "databases", "off", "--yes")
        fallen_back = Resp(self.box, nodes[1].redis)
        replies = fallen_back.pipeline([["SELECT", 1], ["SET", "k", "stray"], ["FLUSHDB"]])
        self.assertEqual([reply[0] for reply in replies], ["-", "-", "-"])
        self.client(nodes[1], 0)("SET", "k", "shared")
        self.assertIn("redis databases", self.said(0, "status"))
        nodes[2].stop()
        self.assertIn("n3 is unreachable", self.box.run("ringctl", "redis", "databases", "on", "--yes").stderr)
        self.assertIn("not confirmed by n3", self.box.run("ringctl", "redis", "databases", "off").stderr)
        nodes[2].start(nodes)
        settle(nodes)
        self.said(0, "redis", "databases", "on", "--yes")
        for node in nodes:
            self.assertEqual([self.client(node, number)("GET", "k") for number in (0, 1)], [b"shared", b"own"])
        fallen_back.send(["GET", "k"])
        self.assertEqual(fallen_back.stream.read(), b"")
        self.assertNotIn("redis databases", self.said(0, "status"))

    def test_a_node_without_its_cluster_ends_the_connection(self):
        node = self.node_with_redis("n1", "--join", self.box.free_address())
        node.start()
        wait_for("n1 listens", lambda: Resp(self.box, node.redis))
        link = Resp(self.box, node.redis)
        link.send(["SELECT", 1], ["PING"])
        self.assertRegex(link.stream.read(), rb"^-TRYAGAIN [^\n]*\n$")

    def test_a_restore_names_the_switch_that_its_keys_need(self):
        self.client(self.single(), 3)("HSET", "h", "n", 1)
        self.said(0, "backup", "saved")
        target = self.single(letter="m")
        self.said(0, "redis", "databases", "off", "--yes")
        self.assertIn("ringctl redis databases on", self.said(0, "restore", "saved", "--yes"))
        self.said(0, "redis", "databases", "on", "--yes")
        self.assertEqual(self.client(target, 3)("HINCRBY", "h", "n", 1), 2)

    def test_a_grant_confines_a_user_to_a_database(self):
        self.box.use_tls()
        node = self.single()
        node.api("users/ann", "PUT", {"role": "none", "password": "password"})
        node.api("users/ann/grants", "PUT", {"grants": [{"prefix": "redis-db/1/", "role": "writer"}]})
        as_ann = "--tls", "--cacert", self.box.pki / "ca.crt", "--user", "ann", "--pass", "password"
        for command, reply in (("SET", "k", "v"), "OK"), (("GET", "k"), "v"), (("KEYS", "*"), "k"):
            self.assertEqual(self.cli(node, *as_ann, "-n", 1, *command), reply)
            for other in 0, 10:
                self.assertIn("NOPERM", self.cli(node, *as_ann, "-n", other, *command))


if __name__ == "__main__":
    unittest.main()
