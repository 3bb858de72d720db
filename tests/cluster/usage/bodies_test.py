# SPDX-License-Identifier: GPL-3.0-or-later
"""No route takes a part for the whole or packed bytes for plain ones, and no cache keeps an answer."""

import gzip
import unittest

from resp import Resp
from usage import Usage

FORM = {"Content-Type": "application/x-www-form-urlencoded"}
JSON = {"Content-Type": "application/json"}
UPLOAD = {"Content-Type": 'multipart/form-data; boundary="edge"'}
PART = b'--edge\r\nContent-Disposition: form-data; name="file"; filename="a.png"\r\n%s\r\n%s\r\n'


def form(*contents, head=b""):
    return b"".join(PART % (head, content) for content in contents) + b"--edge--\r\n"


# Each writes "v" to the key "k". Only the first can store a packed body.
WRITES = [
    ("PUT", "/api/v1/kv/k", b"v", {}),
    ("POST", "/api/v1/upload/k", form(b"v"), UPLOAD),
    ("POST", "/api/v1/batch", b'{"entries": [{"op": "put", "key": "k", "value": "v"}]}', JSON),
    ("POST", "/api/v1/bulk/values", b"\1\0\1\1k\1v\0\0", {}),
    ("POST", "/node/write_key", b"key=k&value=v", FORM),
    ("POST", "/v1/k", b'{"value": "v"}', JSON),
    ("PUT", "/storage/", b'{"key": "aw==", "value": "dg=="}', JSON),
    ("POST", "/route", b"key=k&val=v", FORM),
    ("POST", "/rpc", b"key=k&value=v", FORM),
]


class Bodies(Usage):
    def setUp(self):
        super().setUp()
        self.node = self.cluster("--replicas", 1, "--strict", "s", "--durability", "relaxed", size=1)[0]

    def raw(self, key):
        read = self.node.call("GET", f"/api/v1/raw/{key}")
        return read.body, read.headers["Content-Type"], read.headers["Content-Encoding"]

    def test_a_part_is_refused(self):
        for method, path, body, fields in [*WRITES, ("DELETE", "/api/v1/kv/k", b"", {})]:
            last = len(body) - 1
            for part in f"bytes 8-{last + 8}/{last + 9}", f"bytes 0-{last}/99", f"bytes 0-{last}/*", "bytes */99", "nonsense":
                answer = self.node.call(method, path, body, fields | {"Content-Range": part})
                self.assertEqual((answer.status, b"Content-Range" in answer.body), (400, True), (path, part))
        self.assertEqual(self.node.read(b"k")["siblings"], [])

    def test_a_packed_body_is_refused_where_the_node_must_read_it(self):
        for method, path, body, fields in WRITES[1:]:
            for coding, packed in ("GZIP", gzip.compress(body)), ("br", body), ("identity, zstd", body):
                answer = self.node.call(method, path, packed, fields | {"Content-Encoding": coding})
                self.assertEqual((answer.status, b"Content-Encoding" in answer.body), (400, True), (path, coding))
        self.assertEqual(self.node.read(b"k")["siblings"], [])

    def test_fields_that_change_nothing_are_accepted(self):
        client = Resp(self.box, self.node.redis)
        codings = [{"Content-Encoding": word} for word in ("identity", "UTF-8", "json", "text/plain", "gzip", "")]
        for method, path, body, fields in WRITES:
            for more in {"Content-Range": f"bytes 0-{len(body) - 1}/{len(body)}"}, *codings:
                answer = self.node.call(method, path, body, fields | more)
                self.assertEqual(self.raw("k")[::2], (b"v", None), (path, more, answer.body))
                client("DEL", "k")

    def test_a_value_keeps_its_encoding(self):
        packed = gzip.compress(b"<p>hello")
        for key in "o", "s":
            self.node.api(f"kv/{key}", "PUT", packed, {"Content-Type": "text/html; charset=utf-8", "Content-Encoding": "gzip"})
            self.assertEqual(Resp(self.box, self.node.redis)("EXPIRE", key, 900), 1)
            self.assertEqual(self.raw(key), (packed, "text/html; charset=utf-8", "gzip"))
            place = self.node.api(f"placement/{key}?preview=1")
            for shown in self.node.api(f"kv/{key}")["siblings"][0], place["summary"], place["preference_list"][0]["siblings"][0]:
                self.assertEqual(shown["content_type"], "text/html; charset=utf-8; content-encoding=gzip")
        self.node.api("kv/twice", "PUT", b"\xff", {"Content-Encoding": "gzip,br"})
        self.assertEqual(self.raw("twice"), (b"\xff", "application/octet-stream", "gzip, br"))
        long = {"Content-Type": "text/" + "x" * 120, "Content-Encoding": "gzip"}
        self.assertEqual(self.node.call("PUT", "/api/v1/kv/long", packed, long).status, 400)

    def test_an_upload_stores_the_file_and_its_type(self):
        for number, content in enumerate([b"", b"\r\n", b"\xff\0\r\n\r\n--edg\r\n--"]):
            for key in f"o{number}", f"s{number}":
                self.node.api(f"upload/{key}", "POST", form(content, head=b"content-type: image/png\r\n"), UPLOAD)
                self.assertEqual(self.raw(key), (content, "image/png", None))
        self.assertEqual(self.node.call("POST", "/api/v1/upload/o0", form(b"v"), UPLOAD | {"If-None-Match": "*"}).status, 412)

    def test_a_bad_upload_stores_nothing(self):
        whole = form(b"v")
        for body in (form(), form(b"a", b"b"), form(b"dg==", head=b"Content-Transfer-Encoding: base64\r\n"),
                     form(b"v", head=b"X: y\r\n" * 2000), *(whole[:size] for size in range(len(whole) - 2))):
            self.assertEqual(self.node.call("POST", "/api/v1/upload/k", body, UPLOAD).status, 400, body)
        for fields in JSON, {"Content-Type": "multipart/form-data"}:
            self.assertEqual(self.node.call("POST", "/api/v1/upload/k", whole, fields).status, 400)
        self.assertEqual(self.node.read(b"k")["siblings"], [])

    def test_no_answer_may_be_reused_without_asking(self):
        for value in b"milk", b"tea":
            self.node.write(b"cart", value)
        self.node.write(b"one", b"v")
        paths = [path.format(key=key, id=1) for path, methods in self.node.call("GET", "/openapi.json").json["paths"].items()
                 if "get" in methods for key in ("cart", "one", "none")]
        statuses = set()
        for path in {*paths, "/", "/web/page.css", "/v1/cart", "/route?key=cart", "/api/v1/batch", "/api/v1/kv/%"}:
            answer = self.node.call("GET", path)
            statuses.add(answer.status)
            self.assertIn(answer.headers.get_all("Cache-Control"), (["no-store"], ["no-cache"], ["private, no-cache"]), path)
        self.assertLessEqual({200, 300, 400, 404, 405}, statuses)


if __name__ == "__main__":
    unittest.main()
