# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node answers as a Redis Sentinel, and to the tools that look for large keys."""

import signal
import unittest

from resp import Resp
from usage import Node, Usage, found, settle, wait_for

ASK = ("SENTINEL", "get-master-addr-by-name", "ringmaster")


def fields(words):
    return {name.decode(): value.decode() for name, value in zip(words[::2], words[1::2])}


def address_of(node):
    return [str(part).encode() for part in node.redis]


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
        two.stop(signal.SIGKILL)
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
        client, listener = self.client(one), self.client(one)
        self.assertEqual(client(*ASK), address_of(one))
        self.assertEqual(listener("PSUBSCRIBE", "[-+]sdown"), [b"psubscribe", b"[-+]sdown", 1])
        self.cut(one, others)
        message = b" ".join([b"master ringmaster", *address_of(one)])
        self.assertEqual(listener.reply(), [b"pmessage", b"[-+]sdown", b"+sdown", message])
        self.assertEqual(client.stream.read(), b"")
        client, listener = self.client(one), self.client(one)
        self.assertRegex(client(*ASK), "-TRYAGAIN .* only 1 of 3")
        self.assertEqual(fields(client("SENTINEL", "MASTERS")[0])["flags"], "s_down,master")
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
            self.assertIn("about to stop", self.client(node)(*ASK))
            self.assertEqual(client.stream.read() if is_asked else client("PING"), b"" if is_asked else "+PONG")

    def test_replies_and_refusals(self):
        client = self.client(*self.cluster("--replicas", 1, size=1))
        for command, expected in [
                ("ROLE", [b"master", 0, []]), ("READONLY", "+OK"), ("SET text value", "+OK"), ("READWRITE", "+OK"),
                ("SENTINEL REPLICAS ringmaster", []), ("sentinel slaves ringmaster", []),
                ("SENTINEL MASTER mymaster", "-ERR No such master .*\"ringmaster\""), ("SENTINEL MASTER", "-ERR SENTINEL knows"),
                ("SENTINEL FAILOVER ringmaster", "-ERR SENTINEL knows"), ("PUBLISH +sdown x", "-ERR .*no pub/sub"),
                ("SUBSCRIBE +sdown news", "-ERR .*no pub/sub"), ("PSUBSCRIBE *", "-ERR .*no pub/sub"),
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
