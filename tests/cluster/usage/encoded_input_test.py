# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests mean what standard encoders and browsers mean by them."""

import json
import unittest
from urllib.parse import urlencode

from indexed import add_index
from usage import Usage

MARKED = "\ufeffmilk"


class EncodedInput(Usage):
    def test_a_plus_in_a_query_is_a_space(self):
        node = self.serve("--change-log", "8M")
        add_index([node], "a")
        for key in b"a 1", b"a 3", b"a+1":
            node.write(key, b"v")
        for path, field in ("range?", "items"), ("keys?", "keys"), ("changes?since=oldest&", "changes"):
            for query, key in ("a+1", "a 1"), ("a%2B1", "a+1"), ("a+1&plus=space", "a 1"):
                self.assertEqual([each["key"] for each in node.api(f"{path}prefix={query}")[field]], [key])
        self.assertEqual(node.api("range?" + urlencode({"start": "a 2", "end": "a+2"}))["count"], 2)
        self.assertEqual(node.api("kv/a+1")["key"], "a+1")
        for path in "strict", "indexes":
            self.assertIn('"b "', json.dumps(node.api(f"{path}?prefix=b+", "PUT")))
            self.assertNotIn('"b "', json.dumps(node.api(f"{path}?prefix=b%20", "DELETE")))

    def test_a_form_needs_a_file_which_may_be_empty(self):
        node = self.serve("--strict", "photo")
        for name, status in ('; filename=""', 400), ("", 400), ('; filename="a"', 200), ("; filename*=UTF-8''a", 200):
            node.write(b"photo", b"old")
            form = f'--b\r\nContent-Disposition: form-data; name="file"{name}\r\n\r\n\r\n--b--\r\n'.encode()
            answer = node.call("POST", "/api/v1/upload/photo", form, {"Content-Type": "multipart/form-data; boundary=b"})
            self.assertEqual(answer.status, status, name)
            self.assertEqual(node.call("GET", "/api/v1/raw/photo").body, b"" if status == 200 else b"old")

    def test_a_byte_order_mark_belongs_to_its_member_or_field(self):
        node = self.serve()

        def post(path, update):
            node.api(path, "POST", json.dumps(update, ensure_ascii=False).encode())

        marked = {"base64": "77u/bWlsaw=="}
        post("set/s", {"add": ["milk", MARKED]})
        self.assertEqual(node.api("raw/s"), ["milk", marked])
        self.said(0, "set", "remove", "s", MARKED)
        self.assertEqual(node.api("raw/s"), ["milk"])
        post("map/m", {"set": {"milk": MARKED, MARKED: "b"}})
        post("map/m", {"remove": [MARKED]})
        self.assertEqual(node.api("raw/m"), {"milk": marked})


if __name__ == "__main__":
    unittest.main()
