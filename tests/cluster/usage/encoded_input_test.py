# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests mean what standard encoders and browsers mean by them, or the answer says that they may not."""

import json
import unittest
import urllib.request
from urllib.parse import urlencode

from indexed import add_index
from usage import Usage

MARKED = "\ufeffmilk"


class EncodedInput(Usage):
    def test_a_plus_is_a_space_on_request_and_otherwise_gets_a_warning(self):
        node = self.serve("--change-log", "8M")
        add_index([node], "a")
        for key in b"a 1", b"a 3", b"a+1":
            node.write(key, b"v")
        for path, field in ("range?", "items"), ("keys?", "keys"), ("changes?since=oldest&", "changes"):
            for query, key, warnings in ("a+1", "a+1", 1), ("a%2B1", "a+1", 0), ("a+1&plus=space", "a 1", 0):
                page = node.api(f"{path}prefix={query}")
                self.assertEqual(([each["key"] for each in page[field]], len(page.get("warnings", []))), ([key], warnings))
        bounds = urlencode({"start": "a 2", "end": "a+2"})
        self.assertEqual(node.api(f"range?plus=space&{bounds}")["count"], 2)
        self.assertEqual(len(node.api("range?start=a+0&end=a+2")["warnings"]), 2)
        for path in "strict", "indexes":
            self.assertEqual(node.call("PUT", f"/api/v1/{path}?prefix=b+&plus=yes").status, 400)
            node.api(f"{path}?prefix=b+&plus=space", "PUT")
            self.assertIn("plus=space", node.call("DELETE", f"/api/v1/{path}?prefix=b+").json["warnings"][0])
            node.api(f"{path}?prefix=b%20", "DELETE")
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with direct.open(f"{node.url}/api/v1/changes?stream=true&prefix=a+") as stream:
            self.assertIn("plus=space", stream.headers["X-Ring-Warning"])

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
