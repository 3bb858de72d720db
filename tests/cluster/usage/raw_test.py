# SPDX-License-Identifier: GPL-3.0-or-later
"""A value comes back as it was put."""

import unittest

from resp import Resp
from usage import Usage

PAGE = b"<script>alert(1)</script>\xff"


class RawReads(Usage):
    def test_bytes_type_and_tag_through_any_node(self):
        nodes = self.cluster("--strict", "s", size=4)
        for key, node in ((kind + node.name, node) for kind in "os" for node in nodes):
            node.api(f"kv/{key}", "PUT", PAGE, {"Content-Type": "text/html"})
            path = f"/api/v1/raw/{key}"
            read = nodes[0].call("GET", path)
            self.assertEqual((read.body, read.headers["Content-Type"]), (PAGE, "text/html"))
            self.assertEqual(read.headers.get_all("Content-Security-Policy"), ["sandbox; default-src 'none'"])
            cached = {"If-None-Match": f'"other", W/{read.headers["ETag"]}'}
            self.assertEqual(nodes[1].call("GET", path, None, cached).status, 304)
            node.api(f"kv/{key}", "PUT", b"new", {"If-Match": read.headers["ETag"]})
            read = nodes[1].call("GET", path, None, cached)
            self.assertEqual((read.body, read.headers["Content-Type"]), (b"new", "application/octet-stream"))

    def test_a_tombstone_is_no_second_value_and_a_browser_may_cache(self):
        node = self.serve()
        node.write(b"k", None)
        node.write(b"k", b"v")
        read = node.call("GET", "/api/v1/raw/k", None, {"Origin": node.url})
        self.assertEqual((read.body, read.headers.get_all("Cache-Control")), (b"v", ["private, no-cache"]))

    def test_the_type_outlives_an_expiry_and_a_restore(self):
        node = self.cluster("--strict", "s")[0]
        for key in "os":
            node.api(f"kv/{key}", "PUT", PAGE, {"Content-Type": "image/svg+xml"})
            self.assertEqual(Resp(self.box, node.redis)("EXPIRE", key, 900), 1)
        self.box.ctl("backup", "saved")
        other = self.cluster("--strict", "s", letter="m")[0]
        self.box.ctl("restore", "saved", "--yes")
        self.assertEqual([other.call("GET", f"/api/v1/raw/{key}").headers["Content-Type"] for key in "os"], ["image/svg+xml"] * 2)

    def test_a_change_keeps_the_type_and_a_new_value_has_none(self):
        nodes = self.cluster("--strict", "s")
        script = ["EVAL", "return redis.call(unpack(ARGV))", 1, "k"]
        changes = ["APPEND k 0", "SETRANGE k 1 5", "INCR k", "DECRBY k 2", "INCRBYFLOAT k 0.5", "EXPIRE k 900", "PERSIST k",
                   "GETEX k EX 900", "GETEX k PERSIST", "SETNX k 1", "SET k 1 NX"]
        replacements = ["SET k 1", "SET k 1 KEEPTTL", "SETEX k 900 1", "GETSET k 1", "MSET k 1"]
        for number, command in enumerate(changes + replacements):
            client = Resp(self.box, nodes[number % 3].redis)
            words = command.split()
            for way, commands in enumerate(([words], [script + words], [["MULTI"], words, ["EXEC"]])):
                for key in f"o{number}-{way}", f"s{number}-{way}":
                    nodes[0].api(f"kv/{key}?ttl_s=5000&w=3", "PUT", b"10", {"Content-Type": "text/plain"})
                    replies = client.pipeline([[key if word == "k" else word for word in each] for each in commands])
                    self.assertNotIn("'-", str(replies))
                    self.assertEqual(nodes[1].call("GET", f"/api/v1/raw/{key}").headers["Content-Type"],
                                     "text/plain" if command in changes else "application/octet-stream", (key, commands))

    def test_an_increment_keeps_the_type(self):
        node = self.serve("--strict", "s")
        node.api("kv/s", "PUT", b"10", {"Content-Type": "text/plain"})
        node.api("incr/s", "POST")
        read = node.call("GET", "/api/v1/raw/s")
        self.assertEqual((read.body, read.headers["Content-Type"]), (b"11", "text/plain"))


if __name__ == "__main__":
    unittest.main()
