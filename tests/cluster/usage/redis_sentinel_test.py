# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node answers as a Redis Sentinel, and to the tools that look at a server."""

import signal
import socket
import ssl
import unittest

from failover import saved_sentinels
from resp import Resp
from usage import Node, Usage, found, settle, wait_for

ASK = ("SENTINEL", "get-master-addr-by-name", "ringmaster")


def fields(words):
    return {name.decode(): value.decode() for name, value in zip(words[::2], words[1::2])}


def address_of(node):
    return [str(part).encode() for part in node.redis]


def switch(old, new):
    return [b"message", b"+switch-master", b" ".join([b"ringmaster", *address_of(old), *address_of(new)])]


def info(client, *sections):
    return dict(line.split(":", 1) for line in client("INFO", *sections).decode().splitlines() if ":" in line)


class Sentinel(Usage):
    def client(self, node):
        return Resp(self.box, node.redis)

    def peers(self, node):
        return [(each["ip"], int(each["port"])) for each in map(fields, self.client(node)("SENTINEL", "SENTINELS", "ringmaster"))]

    def test_a_node_names_itself_and_follows_the_other_sentinels(self):
        one, two, three = nodes = self.cluster()
        self.assertEqual([self.client(node)(*ASK) for node in nodes], list(map(address_of, nodes)))
        wait_for("n1 knows the others", lambda: self.peers(one) == [two.redis, three.redis])
        master, = map(fields, self.client(one)("SENTINEL", "MASTERS"))
        self.assertEqual((master["name"], master["flags"], master["num-other-sentinels"]), ("ringmaster", "master", "2"))
        listener, late = self.client(one), self.client(one)
        listener("SUBSCRIBE", "+switch-master")
        two.stop(signal.SIGKILL)
        self.assertEqual(listener.reply(), switch(two, one))
        late("SUBSCRIBE", "+switch-master")
        self.assertEqual(late.reply(), switch(two, one))
        wait_for("the dead node comes last", lambda: self.peers(one) == [three.redis, two.redis])
        two.options += ["--advertise-redis", "outer.example.org:16379"]
        two.start(nodes)
        wait_for("n1 has the new address", lambda: self.peers(one) == [("outer.example.org", 16379), three.redis])
        self.assertEqual(self.client(two)(*ASK), [b"outer.example.org", b"16379"])

    def test_the_host_is_that_of_http_unless_the_port_listens_elsewhere(self):
        other = self.box.host.rpartition(".")[0] + ".255"
        for name, host, expected in ("n1", self.box.host, "outer.example.org"), ("n2", other, other):
            port = self.box.free_port(host)
            node = Node(self.box, name, ["--replicas", 1, "--first-start", "--redis", f"{host}:{port}",
                                         "--advertise-http", "outer.example.org:1"])
            found([node])
            self.assertEqual(Resp(self.box, (host, port))(*ASK), [expected.encode(), b"%d" % port])

    def test_a_node_that_is_cut_off_sends_its_clients_away_until_it_is_back(self):
        one, *others = nodes = self.cluster()
        wait_for("n1 knows the others", lambda: saved_sentinels(one) == 2)
        client, listener = self.client(one), self.client(one)
        self.assertEqual(client(*ASK), address_of(one))
        self.assertEqual(listener("PSUBSCRIBE", "[-+]sdown"), [b"psubscribe", b"[-+]sdown", 1])
        self.cut(one, others)
        message = b" ".join([b"master ringmaster", *address_of(one)])
        self.assertEqual(listener.reply(), [b"pmessage", b"[-+]sdown", b"+sdown", message])
        self.assertEqual(client.stream.read(), b"")
        client, listener = self.client(one), self.client(one)
        self.assertIn(client(*ASK), list(map(address_of, others)))
        self.assertIn(int(fields(client("SENTINEL", "MASTER", "ringmaster"))["port"]), [node.redis[1] for node in others])
        self.assertEqual(fields(client("SENTINEL", "MASTERS")[0])["flags"], "s_down,master")
        self.assertRegex(client("SET", "k", "v"), "^-NOREPLICAS")
        client("ROLE")  # as a library that another sentinel has sent here
        self.assertRegex(client("SET", "k", "v"), "^-NOREPLICAS")
        self.assertEqual(client.stream.read(), b"")
        listener("SUBSCRIBE", "-sdown")
        self.cut(one, [])
        self.assertEqual(listener.reply(), [b"message", b"-sdown", message])
        settle(nodes)
        self.assertEqual(self.client(one)(*ASK), address_of(one))

    def test_a_node_that_is_about_to_stop_keeps_only_its_plain_clients(self):
        for is_asked in False, True:
            node, = self.cluster("--replicas", 1, "--drain-delay", "60s", size=1, letter=f"asked-{is_asked}")
            client = self.client(node)
            self.assertEqual(client(*ASK if is_asked else ["PING"]), address_of(node) if is_asked else "+PONG")
            node.process.terminate()
            wait_for("the node announces its stop", lambda: node.call("GET", "/health").status == 503)
            self.assertEqual(self.client(node)(*ASK), "*-1")
            self.assertIn("about to stop", self.client(node)("SENTINEL", "MASTER", "ringmaster"))
            self.assertEqual(client.stream.read() if is_asked else client("PING"), b"" if is_asked else "+PONG")

    def test_a_node_that_stops_or_starts_alone_names_the_others(self):
        one, two, three = nodes = self.cluster()
        wait_for("n1 knows the others", lambda: saved_sentinels(one) == 2)
        listener = self.client(one)
        listener("SUBSCRIBE", "+switch-master")
        one.stop()
        self.assertEqual(listener.reply(), switch(one, two))
        two.end(signal.SIGKILL)
        three.end(signal.SIGKILL)
        one.start(nodes)
        wait_for("n1 has started", lambda: one.call("GET", "/health"))
        wait_for("n1 names another node", lambda: self.client(one)(*ASK) == address_of(two))
        self.assertEqual(self.client(one)(*ASK), address_of(three))

    def test_a_node_that_cannot_check_users_hangs_up(self):
        self.box.use_tls()
        one, *others = self.cluster("--access-grace", "5s")
        self.box.ctl("user", "add", "shop", "--role", "writer", "--password-file", self.save("password", "a long password"))
        self.cut(one, others)

        def login():
            context = ssl.create_default_context(cafile=f"{self.box.pki}/ca.crt")
            with context.wrap_socket(socket.create_connection(one.redis, 60), server_hostname=one.redis[0]) as link:
                link.sendall(b'AUTH shop "a long password"\r\n')
                return link.recv(1000)

        wait_for("n1 closes the connection", lambda: login() == b"")

    def test_info_calls_the_node_a_sentinel_only_where_sentinel_came_first(self):
        node, = self.cluster("--replicas", 1, size=1)
        for first, mode in ("HELLO 2", "sentinel"), ("CLIENT ID", "standalone"), ("GET k", "standalone"):
            client = self.client(node)
            client.pipeline([first.split(), ("SENTINEL", "MASTERS")])
            self.assertEqual(info(client, "server")["redis_mode"], mode)

    def test_info_has_true_figures(self):
        node, = self.cluster("--replicas", 1, size=1)
        client = self.client(node)
        client.pipeline([("SET", "a", 1), ("SELECT", 3), ("SET", "b", 1, "EX", 1000), ("SET", "c", 1, "EX", 3000),
                         ("SADD", "d", 1), ("GET", "b"), ("MGET", "a", "c"), ("SCARD", "d"), ("STRLEN", "e")])
        for sections in (), ("ALL",), ("keyspace",):
            self.assertEqual(info(client, *sections)["db0"], "keys=1,expires=0,avg_ttl=0")
            self.assertRegex(info(client, *sections)["db3"], r"^keys=3,expires=2,avg_ttl=(1[89]\d{5}|2000000)$")
        expected = {"keyspace_hits": "3", "keyspace_misses": "2", "maxmemory_policy": "noeviction", "uptime_in_days": "0",
                    "process_id": str(node.process.pid), "tcp_port": str(node.redis[1])}
        self.assertEqual({name: info(client)[name] for name in expected}, expected)
        self.assertEqual(set(info(client, "Replication", "cluster")), {"role", "connected_slaves", "cluster_enabled"})

    def test_a_ttl_beyond_the_limit_is_cut_to_it(self):
        node, = self.cluster("--replicas", 1, size=1)
        client, far, limit = self.client(node), 10**15, 3650 * 86400
        for command in ("SET k v EX", "SET k v PXAT", "SET k v XX PX", "GETEX k EXAT", "EXPIRE k", "PEXPIREAT k"):
            client("SET", "k", "v")
            client(*command.split(), far)
            self.assertAlmostEqual(client("TTL", "k"), limit, delta=1000, msg=command)
        self.assertEqual(client.pipeline([("SETEX", "k", far, "v"), ("APPEND", "k", "w")]), ["+OK", 2])
        self.assertAlmostEqual(node.read(b"k")["siblings"][0]["ttl_s"], limit, delta=1000)
        self.assertRegex(client("SET", "k", "v", "PX", 2**63 - 1), "^-ERR invalid expire time")

    def test_the_ports_queue_a_burst_of_connections(self):
        node, = self.cluster("--replicas", 1, size=1)
        node.freeze()
        host, _, port = node.peer.rpartition(":")
        for address in 100 * [node.redis, (host, int(port))]:
            self.box.enter_context(socket.create_connection(address, 60))
        node.process.send_signal(signal.SIGCONT)

    def test_replies_and_refusals(self):
        client = self.client(*self.cluster("--replicas", 1, size=1))
        for command, expected in [
                ("ROLE", [b"master", 0, []]), ("READONLY", "+OK"), ("SET text value", "+OK"), ("READWRITE", "+OK"),
                ("SENTINEL REPLICAS ringmaster", []), ("sentinel slaves ringmaster", []),
                ("SENTINEL MASTER mymaster", "-ERR No such master .*\"ringmaster\""), ("SENTINEL MASTER", "-ERR SENTINEL knows"),
                ("SENTINEL FAILOVER ringmaster", "-ERR SENTINEL knows"), ("PUBLISH +sdown x", "-ERR .*no pub/sub"),
                ("SUBSCRIBE +sdown news", "-ERR .*no pub/sub"), ("PSUBSCRIBE news*", "-ERR .*no pub/sub"),
                ("PSUBSCRIBE *", [b"psubscribe", b"*", 1]), ("PUNSUBSCRIBE", [b"punsubscribe", b"*", 0]),
                ("SUBSCRIBE failover-end", [b"subscribe", b"failover-end", 1]),
                ("UNSUBSCRIBE", [b"unsubscribe", b"failover-end", 0]),
                ("SUBSCRIBE" + 65 * " +sdown", "-ERR .*at most 64"), ("UNSUBSCRIBE", [b"unsubscribe", None, 0]),
                ("SUBSCRIBE +switch-master", [b"subscribe", b"+switch-master", 1]), ("GET text", "-ERR only"),
                ("PING", [b"pong", b""]), ("UNSUBSCRIBE", [b"unsubscribe", b"+switch-master", 0]), ("GET text", b"value"),
                ("MEMORY USAGE text", 9), ("MEMORY USAGE absent", None), ("HSET h field value", 1),
                ("memory usage h samples 0", 11), ("SADD s a bc", 2), ("MEMORY USAGE s", 4),
                ("MEMORY USAGE s SAMPLES x", "-ERR .*integer"), ("MEMORY USAGE", "-ERR MEMORY knows"),
                ("MEMORY DOCTOR", "-ERR MEMORY knows"), ("SELECT 1", "+OK"), ("MEMORY USAGE text", None),
                ("MEMORY STATS", "-ERR MEMORY knows"), ("SELECT 0", "+OK")]:
            with self.subTest(command):
                is_error = isinstance(expected, str) and expected.startswith("-")
                (self.assertRegex if is_error else self.assertEqual)(client(*command.split()), expected)
        client("RING.SET", "text", "sibling")
        self.assertEqual(client("MEMORY", "USAGE", "text"), len("text" "value" "sibling"))

    def test_version_3_has_maps_and_pushes(self):
        client = self.client(*self.cluster("--replicas", 1, size=1))
        client("HELLO", 3)
        self.assertEqual(client("SENTINEL", "MASTER", "ringmaster")[b"flags"], b"master")
        client.send(("SUBSCRIBE", "+sdown"))
        self.assertEqual(client.stream.readline(), b">3\r\n")
        self.assertEqual([client.reply() for _ in range(3)], [b"subscribe", b"+sdown", 1])
        self.assertEqual(client.pipeline([("PING",), ("GET", "absent")]), ["+PONG", None])


if __name__ == "__main__":
    unittest.main()
