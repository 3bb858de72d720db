# SPDX-License-Identifier: GPL-3.0-or-later
"""Tools that rewrite a value keep the exact moment of its expiry, although reads round the time left up."""

import sys
import time
import unittest

from resp import Resp
from usage import ROOT, Node, Usage

CLIENTS = ROOT / "resources/clients"
sys.path.append(str(CLIENTS / "python"))
from ring_client import Client, RingError  # noqa: E402

UPDATE_IN_JAVASCRIPT = """const { Client } = await import(process.argv[1]);
await new Client(process.argv[2]).update(process.argv[3], () => "js");"""


class KeptExpiry(Usage):
    def expiries(self, node: Node, key: str) -> list[int]:
        return sorted(each["expires_ms"] for each in node.read(key.encode(), "?r=3")["siblings"])

    def make_siblings(self, node: Node, key: str) -> int:
        for ttl in 900, 600:
            node.write(key.encode(), b"old", query=f"?ttl_s={ttl}&w=3")
        return self.expiries(node, key)[-1]

    def test_the_clients_update_keeps_the_latest_expiry(self) -> None:
        nodes = self.cluster("--strict", "s/", size=4)
        for key in "k", "s/k":
            end = self.make_siblings(nodes[0], key)
            for node in nodes:  # one of them forwards
                with Client(node.url) as client:
                    client.update(key, lambda values: "py")
                self.assertEqual(self.expiries(node, key), [end])
                script = ["node", "--input-type=module", "-e", UPDATE_IN_JAVASCRIPT, CLIENTS / "javascript/ring_client.mjs"]
                self.assertEqual(self.box.spawn([*script, node.url, key], self.box.folder / "js.log").wait(60), 0)
                self.assertEqual(self.expiries(node, key), [end])

    def test_an_undo_gives_a_value_the_ttl_of_its_last_renewal(self) -> None:
        node = self.cluster("--history", 4)[0]
        redis = Resp(self.box, node.redis)
        redis.pipeline([("SET", "kept", "v", "EX", 900), ("PERSIST", "kept"), ("SET", "login", "v"), ("EXPIRE", "login", 600)])
        for key in "kept", "login":
            node.read(key.encode(), "?r=3")
            redis("DEL", key)
            self.box.ctl("undo", key, "--yes")
        self.assertEqual(redis("TTL", "kept"), -1)
        self.assertIn(redis("TTL", "login"), range(500, 601))

    def test_an_update_keeps_a_write_that_it_has_not_seen(self) -> None:
        node = self.cluster()[0]
        end = self.make_siblings(node, "k")

        def merge(_: list[bytes]) -> str:
            node.write(b"k", b"unseen", query="?ttl_s=60")
            return "merged"

        with Client(node.url) as client:
            client.update("k", merge)
            self.assertCountEqual(client.get("k").values, [b"unseen", b"merged"])
        self.assertEqual(self.expiries(node, "k")[-1], end)

    def test_resolve_keeps_the_expiry(self) -> None:
        node = self.cluster()[0]
        end = self.make_siblings(node, "k")
        self.said(0, "resolve", "k", "--value", "new")
        self.assertEqual(self.expiries(node, "k"), [end])
        ends = {key: self.expiries(node, key)[:1] for key in ("p/a", "p/b", "p/c") if self.make_siblings(node, key)}
        self.said(0, "resolve", "--prefix", "p/", "--rule", "newest", "--yes")
        self.assertEqual({key: self.expiries(node, key) for key in ends}, ends)

    def test_an_import_keeps_the_expiry_of_every_kind_of_key(self) -> None:
        node = self.cluster("--strict", "s/")[0]
        plain = [f"k{number}" for number in range(3000)]  # enough for bulk requests
        end = int(time.time()) * 1000 + 900_001
        rows = "".join(f"{key},v,{end + number}\n" for number, key in enumerate(plain))
        self.box.ctl("import", self.save("plain.csv", f"key,value,expires_ms\n{rows}"))
        self.assertEqual([self.expiries(node, key) for key in plain[::100]], [[end + 100 * at] for at in range(30)])
        self.make_siblings(node, "siblings")
        node.write(b"s/lease", b"v", query="?ttl_s=900")
        node.api("kv/typed?ttl_s=900", "PUT", b"v", {"Content-Type": "text/html"})
        Resp(self.box, node.redis).pipeline([("HSET", "hash", "f", "v"), ("PEXPIRE", "hash", 900_123)])
        ends = {key: self.expiries(node, key) for key in [*plain[::100], "siblings", "s/lease", "typed", "hash"]}
        export = self.box.folder / "export.jsonl"
        self.box.ctl("export", export)
        for key in ends:
            node.api(f"kv/{key}?w=3" if key != "s/lease" else f"kv/{key}", "DELETE")
        for conflict in "skip", "replace":
            self.box.ctl("import", export, "--on-conflict", conflict)
            self.assertEqual({key: self.expiries(node, key) for key in ends}, ends, conflict)

    def test_an_expiry_that_is_no_number_is_refused(self) -> None:
        node = self.serve()
        self.assertEqual(node.call("PUT", "/api/v1/kv/k?ttl_s=9", b"v", {"X-Ring-Expires-Ms": "soon"}).status, 400)
        self.assertEqual(node.read(b"k")["siblings"], [])

    def test_an_expiry_needs_its_ttl(self) -> None:
        node = self.serve()
        end = int(time.time()) * 1000 + 899_123
        entry = {"op": "put", "key": "k", "value": "v", "expires_ms": end}
        self.assertEqual(node.call("PUT", "/api/v1/kv/k", b"v", {"X-Ring-Expires-Ms": str(end)}).status, 400)
        with Client(node.url) as client:
            with self.assertRaisesRegex(RingError, "beside"):
                client.batch([entry])
            self.assertEqual(node.read(b"k")["siblings"], [])
            client.batch([entry | {"ttl_s": 900}])
        self.assertEqual(node.read(b"k")["siblings"][0]["expires_ms"], end)

    def test_an_import_of_siblings_shortens_the_life_of_no_hash_or_set(self) -> None:
        redis = Resp(self.box, self.cluster()[0].redis)
        redis.pipeline([("HSET", "hash", "a", 1), ("SADD", "set", "a"), ("EXPIRE", "hash", 600), ("EXPIRE", "set", 600)])
        self.box.ctl("export", "old.jsonl")
        self.said(0, "import", "old.jsonl", "--on-conflict", "sibling")
        redis.pipeline([("PERSIST", "hash"), ("EXPIRE", "set", 9000)])
        self.assertIn("would expire earlier", self.said(6, "import", "old.jsonl", "--on-conflict", "sibling"))
        self.assertEqual(redis("TTL", "hash"), -1)
        self.assertGreater(redis("TTL", "set"), 8000)


if __name__ == "__main__":
    unittest.main()
