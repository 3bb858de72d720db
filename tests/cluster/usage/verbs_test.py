# SPDX-License-Identifier: GPL-3.0-or-later
"""Overwrites, reads of the newest value, and writes that keep or change a TTL, over HTTP."""

import signal
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from usage import Node, Usage, wait_for


class Verbs(Usage):
    def only(self, node: Node, key: str, query: str = "") -> Any:
        siblings = node.api(f"kv/{key}{query}")["siblings"]
        self.assertEqual(len(siblings), 1, siblings)
        return siblings[0]

    def refused(self, status: int, node: Node, request: str, headers: dict[str, str] | None = None, body: Any = None) -> Any:
        method, target = request.split()
        answer = node.call(method, f"/api/v1/{target}", body, headers)
        self.assertEqual(answer.status, status, f"{request}: {answer.body!r}")
        return answer.json

    def test_an_overwrite_is_the_way_out_of_too_many_siblings(self) -> None:
        node = self.serve("--durability", "relaxed")
        for _ in range(100):
            node.write(b"k", b"old")
        self.assertIn("overwrite=true", self.refused(409, node, "PUT kv/k")["message"])
        node.api("upload/k?overwrite=true", "POST", b"--a\r\n\r\nfile\r\n--a--",
                 {"Content-Type": "multipart/form-data; boundary=a"})
        self.assertEqual(self.only(node, "k")["value"], "file")
        node.api("batch", "POST", {"entries": [{"op": "put", "key": "k", "value": "entry", "overwrite": True}]})
        self.assertEqual(self.only(node, "k")["value"], "entry")
        node.api("kv/k?overwrite=true", "DELETE")
        self.refused(404, node, "GET kv/k?newest=true")

    def test_siblings_are_hidden_or_discarded_only_on_request(self) -> None:
        node = self.serve()
        node.api("indexes?prefix=", "PUT")
        for key in b"k", b"l":
            for value in b"old", b"new":
                node.write(key, value, query="?return=siblings")
            node.api(f"kv/{key.decode()}?return=siblings", "DELETE", None, {"X-Ring-Context": ""})
        self.assertIn("newest=true", self.refused(409, node, "PUT ttl/k?ttl_s=900")["message"])
        self.refused(300, node, "GET raw/k")
        self.assertEqual(node.call("GET", "/api/v1/raw/k?newest=true").body, b"new")
        wait_for("the index is built", lambda: node.call("GET", "/api/v1/range").status == 200)
        for read in (node.api("kv/k?newest=true"), node.api("range?newest=true")["items"][0],
                     node.api("batch?newest=true", "POST", {"entries": [{"op": "get", "key": "k"}]})["results"][0]):
            self.assertEqual(([each["value"] for each in read["siblings"]], read["sibling_count"]), (["new"], 3))
        self.assertEqual(node.write(b"k", b"next", read["context"])["sibling_count"], 1)
        node.api("ttl/l?ttl_s=900&newest=true", "PUT")
        self.assertEqual(self.only(node, "l")["value"], "new")

    def test_contradictions_write_nothing(self) -> None:
        node = self.serve()
        context = node.write(b"k", b"v")["context"]
        for request, headers, named in (("PUT kv/k?overwrite=true", {"X-Ring-Context": context}, "no context"),
                                        ("DELETE kv/k?overwrite=true", {"If-Match": context}, "no context"),
                                        ("PUT kv/k?overwrite=true", {"If-None-Match": "*"}, "no condition"),
                                        ("PUT kv/k?overwrite=true&keep_ttl=true&ttl_s=9", {}, "either"),
                                        ("PUT kv/k?keep_ttl=true", {}, "overwrite=true"),
                                        ("PUT ttl/k", {}, "ttl_s"),
                                        ("DELETE ttl/k?ttl_s=9", {}, "ttl_s"),
                                        ("PUT ttl/k?ttl_s=9", {"If-None-Match": "*"}, "If-None-Match"),
                                        ("PUT ttl/k?ttl_s=9", {"Idempotency-Key": "a"}, "Idempotency-Key")):
            self.assertIn(named, self.refused(400, node, request, headers)["message"])
        self.refused(400, node, "PUT ttl/k?ttl_s=9", body=b"value")
        self.assertEqual(node.read(b"k")["context"], context)

    def test_a_ttl_needs_the_grant_of_a_writer(self) -> None:
        self.box.use_tls()
        node = self.serve()
        node.api("users/ann", "PUT", {"role": "reader"})
        node.api("users/ann/grants/own", "PUT", {"role": "writer"})
        ann = {"Authorization": "Bearer " + node.api("tokens", "POST", {"user": "ann", "ttl_s": 900})["token"]}
        for key in b"own", b"other":
            node.write(key, b"v")
        node.api("ttl/own?ttl_s=900", "PUT", None, ann)
        for request in "PUT ttl/other?ttl_s=1", "DELETE ttl/other", "PUT kv/other?overwrite=true&keep_ttl=true":
            self.refused(403, node, request, ann)

    def test_an_expired_value_stays_away(self) -> None:
        node = self.serve("--strict", "s")
        contexts = {key: node.api(f"kv/{key}?ttl_s=1", "PUT", b"v")["context"] for key in "ks"}
        wait_for("both expire", lambda: not node.read(b"k")["siblings"] and not node.read(b"s")["siblings"])
        for key, context in contexts.items():
            self.refused(404, node, f"PUT ttl/{key}?ttl_s=9")
            for condition in {"If-Match": context}, {"X-Ring-Context": context}, {"If-Match": "*"}:
                self.refused(412, node, f"PUT ttl/{key}?ttl_s=9", condition)
                self.refused(412, node, f"PUT kv/{key}?keep_ttl=true", condition)

    def test_ordinary_and_strict_keys_in_a_cluster(self) -> None:
        nodes = self.cluster("--strict", "s", "--durability", "relaxed")
        for key in "k%FF", "s%FF":
            self.check_that_a_retry_overwrites_once(nodes, key)
            self.check_that_renewals_lose_no_write(nodes, key)
        nodes.pop().stop(signal.SIGKILL)
        self.refused(503, nodes[0], "PUT ttl/k%FF?ttl_s=900&w=3")
        for key in "k", "s":
            for node in nodes:
                self.check_that_the_other_parts_stay(node, key)

    def check_that_a_retry_overwrites_once(self, nodes: list[Node], key: str) -> None:
        for node in nodes:
            node.api(f"kv/{key}?overwrite=true", "PUT", b"first", {"Idempotency-Key": node.name})
            node.api(f"kv/{key}?overwrite=true", "PUT", b"second", {"Content-Type": "a/b"})
            for other in nodes:
                other.api(f"kv/{key}?overwrite=true", "PUT", b"first", {"Idempotency-Key": node.name})
            stored = self.only(node, key)
            self.assertEqual((stored["value"], stored["content_type"]), ("second", "a/b"))

    def check_that_renewals_lose_no_write(self, nodes: list[Node], key: str) -> None:
        with ThreadPoolExecutor(9) as pool:
            renewals = [pool.submit(node.api, f"ttl/{key}?ttl_s=900&timeout_ms=30000", "PUT") for node in nodes * 60]
            for number, node in enumerate(nodes * 10):
                node.api(f"kv/{key}?overwrite=true&keep_ttl={number % 2}&timeout_ms=30000", "PUT", b"%d" % number)
                self.assertEqual(self.only(node, key)["value"], str(number))
        self.assertTrue(all(each.result()["dot"] for each in renewals))

    def check_that_the_other_parts_stay(self, node: Node, key: str) -> None:
        old = node.api(f"kv/{key}?overwrite=true&ttl_s=900", "PUT", b"\xff", {"Content-Type": "a/b"})
        new = node.api(f"ttl/{key}?ttl_s=9000", "PUT", None, {"If-Match": old["context"]})
        renewed = self.refused(412, node, f"DELETE ttl/{key}", {"If-Match": old["context"]})["siblings"][0]
        self.assertEqual((renewed["value_base64"], renewed["content_type"]), ("/w==", "a/b"))
        self.assertEqual(renewed["expires_ms"] - renewed["written_ms"], 9_000_000)
        node.api(f"kv/{key}?keep_ttl=true", "PUT", b"v", {"If-Match": new["context"], "Content-Type": "c/d"})
        self.assertAlmostEqual(self.only(node, key)["expires_ms"], renewed["expires_ms"], delta=5000)
        node.api(f"ttl/{key}", "DELETE")
        lasting = self.only(node, key)
        self.assertEqual((lasting["value"], lasting["content_type"], lasting.get("ttl_s")), ("v", "c/d", None))


if __name__ == "__main__":
    unittest.main()
