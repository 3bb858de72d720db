# SPDX-License-Identifier: GPL-3.0-or-later
"""A real etcd and a cluster get the same seeded writes and ranges, and their answers are equal."""

import base64
import json
import random
import signal
import unittest
import urllib.parse
import urllib.request

from usage import WAIT_SECONDS, Usage, test_seed, wait_for

SEED = test_seed()
LETTERS = b"\0/as\x7f\x80\xff"  # keys that begin with "s" are strict


def bytes_of(answer, name):
    return answer[name].encode() if name in answer else base64.b64decode(answer[name + "_base64"])


def end_of_prefix(prefix):
    stem = prefix.rstrip(b"\xff")
    return stem[:-1] + bytes([stem[-1] + 1]) if stem else b""


class EtcdEqual(Usage):
    def etcd(self, call, **fields):
        body = json.dumps(fields, default=lambda raw: base64.b64encode(raw).decode()).encode()
        with urllib.request.urlopen(f"http://{self.address}/v3/kv/{call}", body, timeout=WAIT_SECONDS) as answer:
            return json.load(answer)

    def word(self, least, most):
        return bytes(self.random.choices(LETTERS, k=self.random.randint(least, most)))

    def write(self):
        key, node = self.word(1, 3), self.random.choice(self.nodes)
        value = None if self.random.random() < 0.3 else self.word(0, 9)
        node.write(key, value, node.read(key, "?timeout_ms=30000")["context"], "?pw=2&timeout_ms=30000")
        if value is None:
            self.etcd("deleterange", key=key)
        else:
            self.etcd("put", key=key, value=value)

    def pages(self, **query):
        """Each page comes from any node."""
        query |= {"cursor": "", "timeout_ms": 30000}
        while query["cursor"] is not None:
            page = self.random.choice(self.nodes).api("range?" + urllib.parse.urlencode(query, quote_via=urllib.parse.quote))
            self.assertLessEqual(page["count"], query.get("limit", page["count"]))
            query["cursor"] = page["next_cursor"]
            yield page

    def compare_range(self):
        """Returns the number of its keys."""
        start, end = sorted([self.word(0, 3), self.word(0, 3)])
        query = self.random.choice([{"start": start, "end": end}, {"start": start}, {"prefix": start[:2]}])
        least = query.get("prefix", start)
        beyond = end_of_prefix(least) if "prefix" in query else query.get("end")
        reverse = self.random.randint(0, 1)
        theirs = self.etcd("range", key=least or b"\0", range_end=beyond or b"\0", sort_order=["ASCEND", "DESCEND"][reverse])
        if beyond == b"\0":  # no key is less, but to etcd it means "without end"
            theirs = {}
        expected = [(base64.b64decode(each["key"]), [base64.b64decode(each.get("value", ""))]) for each in theirs.get("kvs", [])]
        note = f"seed {SEED}: {query}"
        self.assertEqual(sum(page["count"] for page in self.pages(count_only=1, **query)), int(theirs.get("count", 0)), note)
        query |= {"reverse": reverse, "limit": self.random.choice([3, 20, 1000])}
        self.assertEqual([(bytes_of(item, "key"), [bytes_of(each, "value") for each in item["siblings"]])
                          for page in self.pages(**query) for item in page["items"]], expected, note)
        self.assertEqual([bytes_of(item, "key") for page in self.pages(keys_only=1, **query) for item in page["items"]],
                         [key for key, _ in expected], note)
        return len(expected)

    def write_and_compare(self):
        compared = 0
        for _ in range(60):
            self.write()
            self.write()
            compared += self.compare_range()
        self.assertGreater(compared, 300)

    def test_ranges_with_all_nodes_and_without_one(self):
        self.random = random.Random(SEED)
        self.address, peer = self.box.free_address(), "http://" + self.box.free_address()
        self.box.spawn(f"etcd --listen-client-urls http://{self.address} --advertise-client-urls http://{self.address} "
                       f"--listen-peer-urls {peer} --initial-advertise-peer-urls {peer} --initial-cluster default={peer}".split(),
                       self.box.folder / "etcd.log")
        self.nodes = self.cluster("--strict", "s", size=4)
        wait_for("etcd serves", lambda: self.etcd("range", key=b"k"))
        for _ in range(100):
            self.write()
        self.nodes[0].api("indexes?prefix=", "PUT")
        wait_for("the index is complete", lambda: self.nodes[0].api("indexes")["indexes"][0]["complete"])
        self.write_and_compare()
        self.nodes.pop().stop(signal.SIGKILL)
        self.write_and_compare()


if __name__ == "__main__":
    unittest.main()
