# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Redis port promises beyond Redis's replies: atomicity across nodes, and limits."""

import json
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

from resp import Resp
from usage import Usage


class RedisPort(Usage):
    def clients(self, nodes):
        return [Resp(self.box, node.redis) for node in nodes]

    def count_together(self, clients, key="n"):
        with ThreadPoolExecutor(len(clients)) as pool:
            sums = sum(pool.map(lambda client: [client("INCR", key) for _ in range(100)], clients), [])
        self.assertCountEqual(sums, range(1, len(sums) + 1))

    def test_an_mset_with_a_value_beyond_the_limit_writes_no_key(self):
        [client] = self.clients(self.cluster("--replicas", 1, size=1))
        self.assertRegex(client("MSET", "a", 1, "b", 2_000_000 * "x"), "^-ERR .* Nothing was written")
        self.assertEqual(client("EXISTS", "a"), 0)

    def test_a_repeated_key_does_not_make_a_command_go_key_by_key(self):
        nodes = self.cluster("--replicas", 1, size=1)
        [client] = self.clients(nodes)
        keys = [f"k{number}" for number in range(1000)]
        before = nodes[0].api("stats")["storage"]["commits"]
        client("MSET", *(word for key in keys for word in (key, "first")), "k0", "last")
        self.assertEqual(client("MGET", "k0", "k1"), [b"last", b"first"])
        self.assertRegex(client("DEL", "k0", ""), "^-ERR")
        self.assertEqual(client("DEL", *keys, "k0"), len(keys))
        self.assertLess(nodes[0].api("stats")["storage"]["commits"] - before, len(keys))

    def test_an_ordinary_counter_is_exact_while_the_network_is_whole(self):
        self.count_together(self.clients(self.cluster(size=4) * 2))

    def test_a_counter_loses_nothing_with_a_cut_link(self):
        one, two, _ = nodes = self.cluster("--strict", "s")
        self.cut(one, [two])
        for key in "o", "s":
            self.count_together(self.clients(nodes * 2), key)

    def test_expire_brings_no_deleted_value_back(self):
        one, two, three = self.clients(self.cluster())
        for key in range(300):
            one("SET", key, "v")
            two.send(["EXPIRE", key, 100])
            self.assertEqual(three("DEL", key), 1)
            two.reply()
            self.assertIsNone(one("GET", key))

    def test_a_busy_counter_keeps_its_expiry(self):
        client = self.clients(self.cluster("--strict", "s"))[0]
        for key in "o", "s":
            client("SET", key, 0, "EX", 1000)
            end = client("PEXPIRETIME", key)
            client.pipeline([["INCR", key]] * 200)
            self.assertEqual(client("PEXPIRETIME", key), end)

    def test_watch_sees_a_write_through_another_node(self):
        one, two, _ = self.clients(self.cluster("--strict", "s"))
        for key in "o", "s":
            one.pipeline([["SET", key, 1], ["WATCH", key]])
            two("SET", key, 1)
            self.assertEqual(one.pipeline([["MULTI"], ["INCR", key], ["EXEC"], ["GET", key]])[2:], ["*-1", b"1"])

    def test_flush_finds_a_strict_key_that_was_just_written(self):
        nodes = self.cluster("--strict", "")
        clients = self.clients(nodes)
        for slow, writer in zip(nodes, clients):
            slow.api("faults", "POST", {"links": [{"peer": node.name, "delay_ms": 20} for node in nodes if node is not slow]})
            for key in range(12):
                writer("SET", key, "v")
                self.assertEqual(clients[key % 3].pipeline([["FLUSHDB"], ["GET", key]]), ["+OK", None])
            slow.api("faults", "POST", {"clear": True})

    def test_siblings_are_not_dropped_unseen(self):
        node = self.cluster()[0]
        client = Resp(self.box, node.redis)
        node.write(b"k", b"1")
        node.write(b"k", b"2")
        for command in ["INCR", "k"], ["EXPIRE", "k", 9], ["GETDEL", "k"], ["EVAL", "redis.call('append', 'k', 1)", 1, "k"]:
            self.assertRegex(client(*command), "^-CONFLICT")
        self.assertEqual(len(node.read(b"k")["siblings"]), 2)

    def test_several_keys_need_the_option(self):
        commands = [["MULTI"], ["SET", "a", 1], ["INCR", "b"], ["INCR", "a"], ["MGET", "a", "b"], ["EXEC"]]
        client = self.clients(self.cluster())[0]
        self.assertRegex(client.pipeline(commands)[-1], "^-CROSSSLOT")
        self.assertEqual(client("EXISTS", "a", "b"), 0)
        self.assertIn("--redis-multi", self.box.run("ringctl", "status").stdout)
        del self.box.environment["RINGCTL_URL"]
        self.box.callback(self.box.ctl, "cluster", "stop")
        started = self.box.ctl("cluster", "start", "--redis", "--redis-multi", "key-by-key",
                               "--base-port", 0, "--detach", "--json")
        url = urlsplit("//" + json.loads(started)["nodes"][2]["redis"])
        client = Resp(self.box, (url.hostname, url.port))
        self.assertEqual(client.pipeline(commands)[-1], ["+OK", 1, 2, [b"2", b"1"]])
        self.assertRegex(client("EVAL", "return 1", 2, "a", "b"), "^-CROSSSLOT")

    def test_a_script_beyond_a_limit_has_no_effect(self):
        client, other = self.clients(self.cluster("--replicas", 1, size=1) * 2)
        for script in ("while true do end", "while true do pcall(function() while true do end end) end",
                       "local s = 'x' while true do s = s .. s end", "local t = {} t[1] = t return t"):
            self.assertIn("written nothing", client("EVAL", "redis.call('set', KEYS[1], 1) " + script, 1, "k"))
            self.assertIsNone(other("GET", "k"))
        for name in "os", "io", "require", "loadstring", "dofile", "debug":
            self.assertIn("nonexistent global", client("EVAL", f"return {name}", 0))
        for pattern in ".*.*.*.*b", "[a]-%a-a-b", "(a*)%1a*a*b", "a*a*a*%f[b]", "a?" * 60 + "b":
            self.assertIn("too long", client("EVAL", "return ('a'):rep(9999):find(ARGV[1])", 0, pattern))
        self.assertIn("cannot return", client("EVAL", "return {double=1.5}", 0))
        self.assertIn("at most", client("EVAL", " " * 70000, 0))

    def test_a_script_changes_no_global_and_no_library(self):
        client = self.clients(self.cluster("--replicas", 1, size=1))[0]
        for script in ("mine = 1", "tostring = nil", "KEYS = {}", "_G._G = 1", "redis.call = nil", "string.mine = 1",
                       "math.pi = 3", "rawset(_G, 'a', 1)", "rawset(table, 'a', 1)", "setmetatable(_G, nil)",
                       "table.insert(string, 1)", "getmetatable(_G).__index = nil", "getmetatable('').__index = {}",
                       "getmetatable('').__index.len = nil", "local _, t = pairs(math) t.pi = 3",
                       "for _, t in pairs(_G) do if t == math then t.pi = 3 end end", "rawget(_G, 'math').pi = 3"):
            self.assertIn("Attempt to modify a readonly table", client("EVAL", script, 0), script)

    def test_a_script_leaves_nothing_to_the_next_one(self):
        client = self.clients(self.cluster("--replicas", 1, size=1))[0]
        count = "local n = (ARGV.n or 0) + 1 ARGV.n = n return {n, #ARGV}"
        self.assertEqual([client("EVAL", count, 0, *"ab"[:size]) for size in (2, 1, 0)], [[1, 2], [1, 1], [1, 0]])
        # Lua holds each string once, so a known one needs no memory.
        is_new = ("collectgarbage('stop') local text = 'x' .. ARGV[1] .. ARGV[2] local before = collectgarbage('count') "
                  "text = ARGV[1] .. ARGV[2] return collectgarbage('count') > before")
        client("EVAL", "collectgarbage('stop')", 0, "secret")
        self.assertEqual(client("EVAL", is_new, 0, "sec", "ret"), 1)

    def test_a_seed_belongs_to_its_script(self):
        client = self.clients(self.cluster("--replicas", 1, size=1))[0]
        draw = "return {math.random(1e9), math.random(-5, 5), math.random() * 1e9}"
        seeded, later = zip(*((client("EVAL", "math.randomseed(1) " + draw, 0), client("EVAL", draw, 0)) for _ in range(2)))
        self.assertEqual(seeded, ([840187718, -1, 783099223],) * 2)  # as rand() has them
        self.assertNotEqual(*later)
        self.assertIn("interval is empty", client("EVAL", "return math.random(0)", 0))

    def test_a_slow_script_holds_neither_the_node_nor_other_scripts(self):
        client, other = self.clients(self.cluster("--replicas", 1, size=1) * 2)
        client.send(*[["EVAL", "while true do end", 1, key] for key in "abcd"], ["SET", "d", "after"])
        self.assertEqual([(other("EVAL", "return 1", 0), other("GET", "d")) for _ in range(20)], [(1, None)] * 20)
        self.assertIn("more than a second", client.reply())

    def test_no_node_starves_on_a_busy_key(self):
        nodes = self.cluster("--strict", "s")
        for key in "o", "s":
            finished = threading.Event()

            def repeat(client, *command):
                while not finished.is_set():
                    client(*command)

            with ThreadPoolExecutor(6) as pool:
                for client, command in zip(self.clients(nodes * 2), [("INCR", key), ("SET", key, 1)] * 3):
                    pool.submit(repeat, client, *command)
                slow = "for i = 1, 3e6 do end redis.call('incr', KEYS[1]) return 'done'"
                try:
                    self.assertEqual([client("EVAL", slow, 1, key) for client in self.clients(nodes * 2)], [b"done"] * 6)
                finally:
                    finished.set()

    def test_watch_loses_no_update(self):
        def add(client):
            for _ in range(150):
                while True:
                    number = int(client.pipeline([["WATCH", "n"], ["GET", "n"]])[1] or 0)
                    if client.pipeline([["MULTI"], ["SET", "n", number + 1], ["EXEC"]])[-1] != "*-1":
                        break

        clients = self.clients(self.cluster() * 2)
        with ThreadPoolExecutor(6) as pool:
            list(pool.map(add, clients))
        self.assertEqual(clients[0]("GET", "n"), b"900")

    def test_a_refusal_leaves_no_transaction_open_or_unguarded(self):
        client = self.clients(self.cluster("--replicas", 1, size=1))[0]
        self.assertIsNone(client.pipeline([["MULTI"], ["SET", "k", 1], ["EXEC", "x"], ["GET", "k"]])[-1])
        self.assertEqual(client.pipeline([["WATCH"], ["WATCH", "k"], ["MULTI"], ["EXEC"]])[1:], ["+OK", "+OK", "*-1"])
        self.assertRegex(client.pipeline([["MULTI"], ["DISCARD", "x"], ["SET", "k", 1], ["EXEC"]])[-1], "^-EXECABORT")


if __name__ == "__main__":
    unittest.main()
