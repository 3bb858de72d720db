# SPDX-License-Identifier: GPL-3.0-or-later
"""In a closed cluster, a range shows only the keys that its user may read."""

import base64
import unittest

from indexed import Indexed, add_index, answers

OWN = ["cart/1", "cart/2", "cart/3"]
FOREIGN = ["a", "cart", "cart0", "shop/1"]
RESERVED = b"\xffringmaster/users"


def cursor(order: bytes, key: bytes) -> str:
    return "cursor=" + base64.urlsafe_b64encode(order + key).decode().rstrip("=")


class RangeGrants(Indexed):
    def setUp(self) -> None:
        super().setUp()
        self.box.use_tls()
        self.node = self.serve()
        add_index([self.node], "")
        self.load(OWN + FOREIGN)
        self.node.api("users/ann", "PUT", {"role": "none"})
        self.node.api("users/ann/grants", "PUT", {"grants": [{"prefix": "cart/", "role": "writer"}]})
        self.token = self.node.api("tokens", "POST", {"user": "ann", "ttl_s": 3600})["token"]

    def test_bounds_and_cursors_stay_within_the_grant(self) -> None:
        ann = {"Authorization": f"Bearer {self.token}"}
        for query, keys in [("prefix=cart/", OWN), ("start=cart/&end=cart0", OWN), ("prefix=cart/&start=a&end=z", OWN),
                            ("prefix=cart/&reverse=true&limit=3", OWN[::-1]), ("prefix=cart/&start=shop/", []),
                            (f"prefix=cart/&{cursor(b'a', b'cart/1')}", OWN[1:])]:
            with self.subTest(query):
                page = self.node.api(f"range?{query}", headers=ann)
                self.assertEqual(([item["key"] for item in page["items"]], page["next_cursor"]), (keys, None))

        forbidden = ["prefix=", "prefix=cart", "prefix=shop/", "start=cart/", "end=cart/2", "start=cart&end=cart/2",
                     "start=cart/&end=cart0%00", "prefix=%FFringmaster/", cursor(b"a", b"cart/1"),
                     f"reverse=true&{cursor(b'd', b'cart/2')}"]
        malformed = [f"prefix=cart/&{cursor(b'a', b'a')}", f"prefix=cart/&reverse=true&{cursor(b'd', b'z')}"]
        for status, queries in (403, forbidden), (400, malformed):
            for path in (f"range?{query}{form}" for query in queries for form in ("", "&keys_only=true", "&count_only=true")):
                self.assertEqual(self.node.call("GET", f"/api/v1/{path}", headers=ann).status, status, path)

    def test_not_even_root_meets_the_reserved_key(self) -> None:
        for key in b"\xffa", b"\xffz":
            self.node.write(key, b"v")
        for order in "prefix=%FF", "start=%FF&reverse=true":
            self.assertEqual(self.node.api(f"range?{order}&count_only=true")["count"], 2)
            pages = [self.node.api(f"range?{order}&limit=1")]
            while position := pages[-1]["next_cursor"]:
                self.assertNotIn(RESERVED, base64.urlsafe_b64decode(position + "=="))
                pages.append(self.node.api(f"range?{order}&limit=1&cursor={position}"))
            self.assertCountEqual([base64.b64decode(item["key_base64"]) for page in pages for item in page["items"]],
                                  [b"\xffa", b"\xffz"])
        self.assertEqual(self.node.api(f"range?end=%FFs&{cursor(b'a', RESERVED[:-1])}")["items"], [])
        for query in "prefix=%FFringmaster/", "start=%FFringmaster/u&end=%FFringmaster/v":
            self.assertEqual(self.node.call("GET", f"/api/v1/range?{query}").status, 403, query)

    def test_a_grant_is_enough_for_ringctl_to_use_the_index(self) -> None:
        del self.box.environment["RINGCTL_CERT"]
        self.box.environment["RINGCTL_TOKEN"] = self.token
        self.assertEqual(self.lines("range", "cart/", "--keys-only"), OWN)
        self.assertEqual(self.lines("export", "-", "--prefix", "cart/", "--format", "csv"), [f"{key},v" for key in OWN])
        self.assertIn("deleted 3 of 3", self.said(0, "delete", "--prefix", "cart/", "--yes"))
        self.assertEqual(answers(self.node, "keys"), 0)
        for command in "range shop/", "export - --prefix shop/":
            self.assertIn('only keys that begin with "cart/"', self.said(8, *command.split()))


if __name__ == "__main__":
    unittest.main()
