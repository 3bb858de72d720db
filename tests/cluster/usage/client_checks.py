# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the Python client, which examples_test.py runs by name. client_checks.mjs has the same ones."""

import json
import pickle
import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, HTTPServer
from itertools import islice

from ring_client import BatchError, Client, RingError
from ring_watch import WriteFilter, watch

check = unittest.TestCase()
equal = check.assertEqual
client = Client(patience_s=60)


def ranges():
    keys = [b"py/r +/%04d\xff" % number for number in range(1010)]
    for part in keys[:1000], keys[1000:]:
        client.batch({"op": "put", "key": key, "value": key, "content_type": "a/b"} for key in part)
    client.delete(keys[5], client.get(keys[5]).context)
    del keys[5]
    equal([(key, state.values[0], state.content_type) for key, state in client.range("py/r +/")],
          [(key, key, "a/b") for key in keys])
    equal(list(client.keys("py/r", reverse=True, limit=1003)), keys[::-1][:1003])
    equal(list(client.keys("py/r", start=keys[3], end=keys[8])), keys[3:8])
    equal(list(client.keys("py/r", limit=0)), [])
    equal([client.count("py/r"), client.count("py/r", end=keys[8]), client.count("py/none")], [1009, 8, 0])
    check.assertRaisesRegex(RingError, "index add", client.count, "other")


def batches():
    equal(client.batch([]), [])
    client.put("py/a", b"", content_type="a/b")
    client.put("py/a", b"2")
    both, absent = client.batch({"op": "get", "key": key} for key in ("py/a", "py/b"))
    equal((dict(zip(both.values, both.content_types)), absent.values), ({b"": "a/b", b"2": None}, []))
    with check.assertRaises(BatchError) as raised:
        client.batch({"op": "put", "key": key, "value": "é", "if_none_match": "*"} for key in ("py/b", "py/a"))
    written, refused = pickle.loads(pickle.dumps(raised.exception)).results  # as between the processes of a pool
    equal((refused.status, client.get("py/b").values[0]), (412, "é".encode()))
    client.batch([{"op": "delete", "key": "py/b", "context": written.context}])
    equal(client.get("py/b").values, [])
    check.assertRaisesRegex(RingError, "same key", client.batch, [{"op": "get", "key": "a"}] * 2)
    large = client.batch({"op": "get", "key": f"large{number}"} for number in range(11))  # more than one answer holds
    equal([len(state.values[0]) for state in large], [1_000_000] * 11)


def own_merges():
    def add(key, word):
        client.update(key, lambda values: b" ".join(sorted({word, *b" ".join(values).split()})))

    for key, value in ("py/u", b"a"), ("py/u", b"b"), ("s/py", b""):
        client.put(key, value, ttl_s=3600, content_type="a/b")
    client.delete("py/u", "")
    add("py/u", b"c")
    with ThreadPoolExecutor() as pool:
        list(pool.map(add, ["s/py"] * 3, [b"a", b"b", b"c"]))
    for read in map(client.get, ["py/u", "s/py"]):
        equal((read.values, read.content_type, read.ttl_s > 3000), ([b"a b c"], "a/b", True))
    client.update("py/u", lambda values: [1])
    equal(client.get("py/u").content_type, "application/json")


def merging_values():
    equal([client.add_to_counter("py/n", by, ttl_s=3600) for by in (2**62, -1)], [2**62, 2**62 - 1])
    check.assertGreater(client.get("py/n").ttl_s, 3000)
    check.assertRaisesRegex(RingError, "not a set", client.update_set, "py/n", add="a")
    client.delete("py/n", None)
    equal(client.add_to_counter("py/n"), 1)
    client.update_set("py/s", add=["é", "tea", b"\xff"])
    client.update_set("py/s", remove="tea")
    equal(json.loads(client.get("py/s").values[0]), ["é", {"base64": "/w=="}])
    client.update_map("py/m", set={"a": "x", b"\xff": b"", "n": 1})
    client.update_map("py/m", add={"n": 2}, remove=[b"\xff"])
    equal(json.loads(client.get("py/m").values[0]), {"a": "x", "n": 3})


def lost_answers():
    class Failing(BaseHTTPRequestHandler):
        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.wfile.write(b"HTTP/1.0 503 \r\n\r\n" + answer)

    server = HTTPServer(("127.0.0.1", 0), Failing)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    nodes = [f"127.0.0.1:{server.server_port}", *client.nodes]
    for done, answer in enumerate([b"", b"{}", b'{"error": "quorum_not_met", "may_exist": true}']):
        unlucky = Client(nodes, 60)
        check.assertRaisesRegex(RingError, '"may_exist":true', unlucky.add_to_counter, "py/once")
        equal(unlucky.add_to_counter("py/once"), done + 1)
        check.assertRaisesRegex(RingError, '"may_exist":true', Client(nodes, 60).update_map, "py/fields", add={"n": 1})
        Client(nodes, 60).update_map("py/fields", set={"a": "x"})
    answer = b'{"error": "unavailable"}'
    equal((Client(nodes, 60).add_to_counter("py/once"), client.get("py/fields").values), (4, [b'{"a":"x"}']))


def idle_watch():
    once = Client(patience_s=0)
    token = client.request("GET", "changes", prefix="py/", since="now")["token"]
    with watch(client, "py/") as changes, ThreadPoolExecutor() as pool:
        default_poll = pool.submit(once.request, "GET", "changes", prefix="py/", since=token)
        equal(once.request("GET", "changes", prefix="py/", since=token, wait_ms=6200)["changes"], [])
        client.delete(b"py/\xff", client.put(b"py/\xff", b"", content_type="a/b").context)
        equal([(each.key, each.value, each.content_type, each.superseded) for each in islice(changes, 2)],
              [(b"py/\xff", b"", "a/b", False), (b"py/\xff", None, None, False)])
        check.assertIn("token", default_poll.result())
    client.put("py/wakes the poll", b"")
    for thread in set(threading.enumerate()) - {threading.current_thread()}:
        thread.join()


def slow_reader():
    with check.assertRaisesRegex(RingError, "too_far_behind"), watch(client, "py/") as changes:
        for number in range(20):
            client.put(f"py/{number}", b"x" * 300_000)
        list(islice(changes, 20))


def write_filter():
    seen = WriteFilter(most_bytes=10_000)

    def superseded(key, counter):
        sibling = {"dot": f"a:{counter}", "clock": {"a": counter}, "written_ms": 1, "value": ""}
        return [change.superseded for change in seen.new_in({"key": key, "siblings": [sibling]})]

    equal([superseded("k", counter) for counter in (2, 2, 1, 3)], [[False], [], [True], [False]])
    for number in range(100):
        equal([superseded(str(number), 1), superseded("k", 3)], [[False], []])
    equal(superseded("0", 1), [False])
    join = {"dot": "a:1", "written_ms": 1, "value": "1", "content_type": "application/vnd.ringmaster.counter+json"}
    equal([[change.superseded for change in seen.new_in({"key": "n", "siblings": [{**join, "clock": {"a": 1, "b": b}}]})]
           for b in (1, 3, 3, 2)], [[False], [False], [], [True]])


for name in sys.argv[1:]:
    globals()[name]()
