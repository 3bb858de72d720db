# SPDX-License-Identifier: GPL-3.0-or-later
"""The kinds of write as the ports offer them: late requests, deletes, renewals, conditions and the words of errors."""

import signal
import socket
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from itertools import count, islice

from resp import Resp
from usage import WAIT_SECONDS, Usage, settle, wait_for

CLIENT_TIMEOUT = 2
MORE_THAN_ONE_READ = 200  # commands of 400 bytes


def values(node, key, query=""):
    return sorted(each.get("value", "(deleted)") for each in node.read(key, query)["siblings"])


class LastWrite(Usage):
    def test_a_node_that_wakes_refuses_what_has_waited_in_its_sockets(self):
        one, two, _ = nodes = self.cluster()
        kept, other = Resp(self.box, one.redis), Resp(self.box, two.redis)
        self.assertEqual(kept("SET", "counter", 1), "+OK")
        one.freeze()
        fresh = Resp(self.box, one.redis)
        host, port = one.http.split(":")
        web = self.enterContext(socket.create_connection((host, int(port)), WAIT_SECONDS))
        kept.send(["SET", "a", "late"], ["INCR", "counter"], ["HSET", "hash", "field", "late"])
        fresh.send(*[["SET", "b", "late" * 100]] * MORE_THAN_ONE_READ, ["DEL", "b"])
        web.sendall(f"PUT /api/v1/kv/c?overwrite=true HTTP/1.1\r\nHost: {one.http}\r\nContent-Length: 4\r\n\r\nlate".encode())
        given_up = time.monotonic() + CLIENT_TIMEOUT
        wait_for("the clients give up", lambda: time.monotonic() > given_up)
        self.assertEqual(other("MSET", "a", "last", "b", "last", "c", "last"), "+OK")
        one.process.send_signal(signal.SIGCONT)
        for client in [kept] * 3 + [fresh] * (MORE_THAN_ONE_READ + 1):
            self.assertRegex(client.reply(), "^-(TRYAGAIN|NOREPLICAS) ")
        self.assertIn(b" 503 ", web.recv(100))
        settle(nodes)
        self.assertEqual(kept("MGET", "a", "b", "c", "counter"), [b"last", b"last", b"last", b"1"])
        self.assertEqual(kept("EXISTS", "hash"), 0)

    def test_a_delete_without_a_context_deletes(self):
        node = self.serve()
        for key in b"one", b"batch":
            node.write(key, b"old")
            node.write(key, b"sibling")
        node.write(b"one", None)
        node.api("batch", "POST", {"entries": [{"op": "delete", "key": "batch"}]})
        for key in b"one", b"batch":
            self.assertEqual(values(node, key), [])
            node.write(key, b"new")
            self.assertEqual(values(node, key), ["new"])

    def test_a_delete_with_the_context_of_an_absent_key_spares_a_later_write(self):
        node = self.serve()
        node.write(b"late", b"unseen")
        node.api("batch", "POST", {"entries": [{"op": "delete", "key": "late", "context": ""}]})
        self.assertEqual(values(node, b"late"), ["(deleted)", "unseen"])

    def test_a_renewal_outdates_no_context(self):
        one, two, _ = self.cluster()
        one.write(b"login", b"ada", query="?ttl_s=600")
        before = one.read(b"login")
        two.api("ttl/login?ttl_s=7000", "PUT")
        self.assertEqual(Resp(self.box, two.redis)("EXPIRE", "login", 9000), 1)
        [after] = one.read(b"login")["siblings"]
        self.assertEqual(after["dot"], before["siblings"][0]["dot"])
        self.assertGreater(after["ttl_s"], 7000)
        one.write(b"login", None, before["context"])
        self.assertEqual(values(two, b"login"), [])

    def test_a_rewrite_that_keeps_the_expiry_keeps_a_later_renewal(self):
        one, two, _ = self.cluster()
        redis = Resp(self.box, two.redis)
        for header in "X-Ring-Context", "If-Match":
            for renewal, left in (["EXPIRE", "login", 7000], range(6000, 7001)), (["PERSIST", "login"], [-1]):
                redis("SET", "login", "ada", "EX", 600)
                read = one.read(b"login")
                self.assertEqual(redis(*renewal), 1)
                fields = {header: read["context"], "X-Ring-Expires-Ms": str(read["siblings"][0]["expires_ms"])}
                self.assertEqual(one.call("PUT", "/api/v1/kv/login?ttl_s=600", b"eve", fields).status, 200)
                self.assertEqual(redis("GET", "login"), b"eve")
                self.assertIn(redis("TTL", "login"), left)

    def test_an_increment_keeps_only_the_expiry_of_a_living_value(self):
        one, two, three = self.cluster()
        redis = Resp(self.box, one.redis)
        self.assertEqual(redis.pipeline([["INCR", "hits"], ["EXPIRE", "hits", 600], ["INCR", "hits"]]), [1, 1, 2])
        self.assertGreater(redis("TTL", "hits"), 0)
        self.cut(three, [one, two])  # so that the expired value is not deleted
        self.assertEqual(redis("PEXPIRE", "hits", 100), 1)
        wait_for("the counter has expired", lambda: redis("GET", "hits") is None)
        self.assertEqual([redis("INCR", "hits"), redis("TTL", "hits")], [1, -1])

    def test_watch_notices_a_renewal(self):
        one, two, _ = (Resp(self.box, node.redis) for node in self.cluster())
        one.pipeline([["SET", "k", 1], ["WATCH", "k"]])
        two("EXPIRE", "k", 100)
        self.assertEqual(one.pipeline([["MULTI"], ["INCR", "k"], ["EXEC"]])[2], "*-1")

    def test_each_side_of_a_split_overwrites_and_only_one_decides(self):
        nodes = self.cluster(size=5)
        self.box.ctl("index", "add", "k")
        order = [each["node"] for each in nodes[0].api("placement/k")["preference_list"]]
        nodes.sort(key=lambda node: order.index(node.name) if node.name in order else len(order))
        minority, majority = [nodes[0], nodes[3]], [nodes[1], nodes[2], nodes[4]]
        few, most = Resp(self.box, nodes[3].redis), Resp(self.box, nodes[4].redis)
        nodes[0].write(b"k", b"1", query="?overwrite=true&w=3")
        for node in minority:
            self.cut(node, majority)
        for command in (["INCR", "k"], ["SET", "k", 5, "XX"], ["SETNX", "k", 5], ["GETDEL", "k"], ["APPEND", "k", "0"],
                        ["EVAL", "return redis.call('get', KEYS[1])", 1, "k"]):
            self.assertRegex(few(*command), "^-NOREPLICAS .*majority")
        self.assertEqual(nodes[3].call("PUT", "/api/v1/kv/k", b"5", {"If-Match": "*"}).status, 503)
        self.assertEqual(nodes[3].call("PUT", "/api/v1/kv/k?sloppy=true", b"5", {"If-Match": "*"}).status, 200)
        self.assertEqual(most("INCR", "k"), 2)
        self.assertEqual(few.pipeline([["EXPIRE", "k", 600], ["DEL", "k"]]), [1, 1])
        for node in minority:
            self.cut(node, [])
        settle(nodes)
        siblings = nodes[1].read(b"k", "?r=3")["siblings"]
        self.assertCountEqual([(each.get("value"), each.get("overwritten")) for each in siblings], [("2", True), (None, None)])
        self.assertEqual(values(nodes[1], b"k", "?r=3&newest=true"), [])
        self.assertEqual(nodes[1].call("GET", "/api/v1/raw/k?r=3").status, 404)
        wait_for("Redis reads the delete", lambda: most("GET", "k") is None)
        self.assertEqual([most("KEYS", "k*"), most("KEYS", "*")], [[], []])  # with the index, and without it
        self.assertEqual(most("HSET", "k", "field", "value"), 1)

    def test_a_minority_neither_prolongs_a_lock_nor_keeps_a_deleted_hash(self):
        nodes = self.cluster(size=5)
        few, most = Resp(self.box, nodes[0].redis), Resp(self.box, nodes[1].redis)
        wanted = {node.name for node in nodes[:3]}
        lock, login = islice((key for key in map(str, count())
                              if {each["node"] for each in nodes[0].api(f"placement/{key}")["preference_list"]} == wanted), 2)
        few.pipeline([["SET", lock, "ada", "NX", "EX", 600], ["HSET", login, "user", "ada"], ["EXPIRE", login, 600]])
        settle(nodes)
        minority = [nodes[0], nodes[3]]
        for node in minority:
            self.cut(node, [nodes[1], nodes[2], nodes[4]])
        self.assertRegex(few("EXPIRE", lock, 7000), "^-(NOREPLICAS|INDOUBT) ")
        self.assertEqual([few("EXPIRE", login, 7000), most("DEL", login)], [1, 1])
        for node in minority:
            self.cut(node, [])
        settle(nodes)
        self.assertEqual(most("KEYS", login), [])
        for path in f"kv/{login}?r=3", f"kv/{login}?r=3&newest=true", f"raw/{login}?r=3":
            self.assertEqual(nodes[1].call("GET", f"/api/v1/{path}").status, 404, path)
        self.assertEqual(most.pipeline([["EXISTS", login], ["HSET", login, "user", "eve"], ["TTL", login]]), [0, 1, -1])

    def test_an_import_skips_no_key_whose_last_write_is_a_delete(self):
        one, two, three = nodes = self.cluster()
        self.cut(three, [one, two])
        for node, value, quorum in (three, b"overwritten", 1), (one, None, 2):
            for key in b"first", b"last":
                node.write(key, value, query=f"?overwrite=true&w={quorum}")
        self.cut(three, [])
        settle(nodes)
        self.assertEqual(values(one, b"first", "?r=3"), ["(deleted)", "overwritten"])
        keys = ["first", *range(2000), "last"]  # an import sends its later records in bulk
        self.said(0, "import", self.save("in.tsv", "".join(f"{key}\tnew\n" for key in keys)), "--on-conflict", "skip",
                  "--no-header")
        self.assertEqual([values(one, key, "?r=3") for key in (b"first", b"last")], [["new"], ["new"]])

    def test_a_cut_link_gives_each_member_of_a_set_to_one_client(self):
        one, two, _ = self.cluster()
        clients = [Resp(self.box, node.redis) for node in (one, two)]
        clients[0]("SADD", "jobs", *range(60))
        self.cut(one, [two])
        with ThreadPoolExecutor(2) as pool:
            popped = sum(pool.map(lambda client: [client("SPOP", "jobs") for _ in range(30)], clients), [])
        self.assertCountEqual(map(int, popped), range(60))

    def test_only_a_write_that_may_exist_is_in_doubt(self):
        one, two, three = self.cluster()
        client = Resp(self.box, one.redis)
        keys = [key for key in range(60) if one.api(f"placement/{key}")["preference_list"][0]["node"] == one.name]
        for node in two, three:
            node.api("faults", "POST", {"disk": {"full": True}})
        for key in keys:
            word = client("HINCRBY", key, "cents", 1).split()[0]
            self.assertEqual(word == "-INDOUBT", bool(one.api(f"placement/{key}")["preference_list"][0]["siblings"]), word)


if __name__ == "__main__":
    unittest.main()
