# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks of the Python client, which examples_test.py runs by name. client_checks.mjs has the same ones."""

import sys
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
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
    written, refused = raised.exception.results
    equal((refused.status, client.get("py/b").values[0]), (412, "é".encode()))
    client.batch([{"op": "delete", "key": "py/b", "context": written.context}])
    equal(client.get("py/b").values, [])
    check.assertRaisesRegex(RingError, "same key", client.batch, [{"op": "get", "key": "a"}] * 2)
    large = client.batch({"op": "get", "key": f"large{number}"} for number in range(11))  # more than one answer holds
    equal([len(state.values[0]) for state in large], [1_000_000] * 11)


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


for name in sys.argv[1:]:
    globals()[name]()
