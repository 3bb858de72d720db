# SPDX-License-Identifier: GPL-3.0-or-later
"""Every read shows a value's content type, and ringctl keeps it when it writes the value again."""

import json
import unittest

from usage import Usage

CSS = "text/css; charset=utf-8"


class ContentTypes(Usage):
    def setUp(self):
        super().setUp()
        self.node = self.serve("--strict", "s/", "--history", 8, "--change-log", "1M", "--durability", "relaxed")

    def put(self, key, value, content_type=None, ttl=None):
        self.said(0, "put", key, value, *(["--content-type", content_type] if content_type else []),
                  *(["--ttl", ttl] if ttl else []))

    def answer(self, *arguments):
        return json.loads(self.box.ctl(*arguments, "--json"))

    def held(self, key):
        """Returns the bytes, the type and the hours left of each sibling."""
        return sorted((each["value"], each.get("content_type"), round(each.get("ttl_s", 0) / 3600))
                      for each in self.node.api(f"kv/{key}")["siblings"])

    def batch(self, *entries):
        return self.node.call("POST", "/api/v1/batch", json.dumps({"entries": entries}).encode(),
                              {"Content-Type": "application/json"})

    def test_every_read_shows_the_type(self):
        for key in "k", "s/k":
            self.put(key, "", CSS)
            changes = self.node.api(f"changes?since=oldest&prefix={key}")["changes"]
            shown = [self.node.api(f"kv/{key}")["siblings"], self.node.api(f"history/{key}")["siblings"],
                     self.batch({"op": "get", "key": key}).json["results"][0]["siblings"], changes[0]["siblings"],
                     self.answer("get", key)["siblings"], self.answer("history", key)["versions"]]
            self.assertEqual([each[0].get("content_type") for each in shown], [CSS] * len(shown))
            self.assertEqual(self.box.ctl("get", key), "")
            self.assertIn(CSS, self.said(0, "get", key))
            self.assertIn(CSS, self.box.ctl("history", key))
        self.put("plain", "v")
        self.assertNotIn("content_type", self.node.api("kv/plain")["siblings"][0])

    def test_a_batch_sets_the_type(self):
        self.batch({"op": "put", "key": "a", "value": "v", "content_type": CSS},
                   {"op": "put", "key": "s/a", "value": "v", "content_type": CSS},
                   {"op": "put", "key": "b", "value": "v", "content_type": "application/octet-stream"})
        self.assertEqual([self.held(key)[0][1] for key in ("a", "s/a", "b")], [CSS, CSS, None])

    def test_a_type_that_cannot_be_stored_writes_nothing(self):
        for bad in "a/b\r\nX: y", "a/" + "b" * 127, "text/é":
            self.assertIn("--content-type", self.said(2, "put", "k", "v", "--content-type", bad))
            refused = self.batch({"op": "put", "key": "k", "value": "v", "content_type": bad})
            self.assertEqual(refused.status, 400)
            self.assertIn("content_type", refused.json["message"])
        self.assertEqual(self.node.call("PUT", "/api/v1/kv/k", b"v", {"Content-Type": "a/" + "b" * 127}).status, 400)
        self.said(3, "get", "k")

    def test_an_undo_brings_back_the_type_and_the_ttl(self):
        for key in "k", "s/k":
            self.put(key, "one", CSS, "2h")
            dot = self.answer("get", key)["siblings"][0]["dot"]
            self.said(0, "put", key, "two", "--replace", "--content-type", "text/plain")
            self.said(0, "undo", key, "--to", dot, "--yes")
            self.assertEqual(self.held(key), [("one", CSS, 2)])
        self.said(0, "undo", "k", "--yes", "--content-type", "")
        self.assertEqual(self.held("k"), [("two", None, 0)])

    def test_a_receipt_brings_back_the_type_of_each_sibling(self):
        self.put("p/k", "one", CSS, "2h")
        self.put("p/k", "two", "text/html")
        self.put("s/k", "lease", CSS, "3h")
        for prefix in "p/", "s/":
            self.said(0, "delete", "--prefix", prefix, "--receipt", "receipt", "--yes")
        self.said(0, "undo", "--receipt", "receipt", "--yes")
        self.assertEqual(self.held("p/k"), [("one", CSS, 2), ("two", "text/html", 0)])
        self.assertEqual(self.held("s/k"), [("lease", CSS, 3)])

    def test_a_resolution_keeps_type_and_expiry(self):
        first, second = "application/json", "application/ld+json"
        rows = [(["--take", "DOT"], ("[1]", first, 2), ""),
                (["--value", "[3]"], ("[3]", second, 2), "different content types"),
                (["--value", "[3]", "--content-type", CSS], ("[3]", CSS, 2), ""),
                (["--rule", "newest", "--yes"], ("[2]", second, 1), ""),
                (["--rule", "union", "--yes"], ("[1,2]", second, 2), "content types differ")]
        for number, (options, expected, warning) in enumerate(rows):
            with self.subTest(options):
                key = f"k{number}"
                self.put(key, "[1]", first, "2h")
                dot = self.answer("get", key)["siblings"][0]["dot"]
                self.put(key, "[2]", second, "1h")
                said = self.said(0, "resolve", key, *(dot if each == "DOT" else each for each in options))
                self.assertEqual(self.held(key), [expected])
                self.assertIn(warning or expected[1], said)

    def test_a_merge_gets_a_type_that_fits_its_bytes(self):
        self.put("page", "one", "text/plain")
        self.node.call("PUT", "/api/v1/kv/page", b"\x1f\x8b", {"Content-Type": "text/plain", "Content-Encoding": "gzip"})
        self.said(0, "resolve", "page", "--value", "two")
        self.put("list", "[1]", "application/json")
        self.put("list", "[2]", "application/x-www-form-urlencoded")
        self.said(0, "resolve", "list", "--rule", "union", "--yes")
        self.assertEqual(self.held("page") + self.held("list"), [("two", "text/plain", 0), ("[1,2]", "application/json", 0)])

    def test_a_counter_keeps_its_type_and_expiry(self):
        self.put("s/n", "1", "text/plain", "2h")
        self.said(0, "incr", "s/n")
        self.assertEqual(self.held("s/n"), [("2", "text/plain", 2)])
        self.said(0, "incr", "s/new", "--ttl", "1h")
        self.assertEqual(self.held("s/new"), [("1", None, 1)])


if __name__ == "__main__":
    unittest.main()
