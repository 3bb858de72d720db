# SPDX-License-Identifier: GPL-3.0-or-later
"""With a slow disk and an empty cache, a node's event loop leaves the disk to other threads.

A preloaded library slows each pread, and notes the thread that made it.
"""

import base64
import contextlib
import random
import unittest
from concurrent.futures import ThreadPoolExecutor

from usage import Usage, settle, wait_for

KEYS = 4000
SOME = 80
# The store's README lists the reads that remain. Work without a preload makes at least one for each of SOME keys.
MOST_ON_EVENT_LOOPS = 50


def some(prefix, first=0):
    return [f"{prefix}{number}".encode() for number in range(first, first + SOME)]


def noise(seed):
    """Returns 500 letters that the store cannot compress much."""
    return base64.b64encode(random.Random(seed).randbytes(375)).decode()


def side_by_side(act, items):
    with ThreadPoolExecutor(8) as pool:
        return list(pool.map(act, items))


class SlowDisk(Usage):
    def setUp(self):
        super().setUp()
        self.preads = self.box.folder / "preads"
        self.box.environment |= {"LD_PRELOAD": str(self.box.programs / "slow_pread.so"), "SLOW_PREAD_FLAG": str(self.preads),
                                 "ASAN_OPTIONS": "verify_asan_link_order=0"}

    def fill(self, *options):
        self.nodes = self.cluster(*options)
        self.box.ctl("cluster", "finalize", "--yes")
        self.box.ctl("import", self.save("keys.tsv", "".join(f"k{number}\t{noise(number)}\n" for number in range(KEYS))))
        return self.nodes

    def restart_cold(self, nodes):
        for node in nodes:
            node.stop()
        for node in nodes:
            node.start(nodes)
        settle(nodes)
        self.preads.touch()
        for node in nodes:
            side_by_side(lambda key: node.read(key, "?r=1"), some("k", KEYS - SOME))
            self.assertGreater(node.api("stats")["storage"]["parallel_reads"], 0)

    @contextlib.contextmanager
    def beside_the_event_loops(self, work):
        self.preads.write_text("")
        with self.subTest(work):
            yield
            threads = self.preads.read_text()
            print(f"{work}: {threads.count('m')} of {len(threads)} preads on event loops", flush=True)
            self.assertGreater(len(threads), MOST_ON_EVENT_LOOPS)
            self.assertLessEqual(threads.count("m"), MOST_ON_EVENT_LOOPS)

    def test_requests_for_every_kind_of_key(self):
        node = self.fill("--strict", "s", "--history", 3, "--change-log", "1M")[0]
        side_by_side(lambda key: node.write(key, b"old", query="?ttl_s=1000"), some("t") + some("s") + some("s", SOME))
        self.restart_cold(self.nodes)

        def overwrite(key):
            node.api(f"kv/{key.decode()}", "PUT", b"new", {"If-Match": "*"})
            self.assertEqual([each["value"] for each in node.read(key)["siblings"]], ["new"])

        for kind, keys in ("ordinary", some("k", SOME)), ("strict", some("s", SOME)):
            with self.beside_the_event_loops(f"reads of {kind} keys"):
                self.assertTrue(all(each["siblings"] for each in side_by_side(node.read, keys)))
        for kind, keys in ("ordinary", some("k")), ("expiring", some("t")), ("strict", some("s")):
            with self.beside_the_event_loops(f"overwrites of {kind} keys"):
                side_by_side(overwrite, keys)

    def test_scans(self):
        self.fill()
        for command in ("keys",), ("backup", "saved"), ("scrub",), ("export", "all.jsonl"):
            self.restart_cold(self.nodes)
            with self.beside_the_event_loops(command[0]):
                self.box.ctl(*command)
            self.preads.unlink()
        self.assertEqual(len((self.box.folder / "all.jsonl").read_text().splitlines()), KEYS)

    def test_an_index(self):
        node = self.fill()[0]
        self.restart_cold(self.nodes)
        with self.beside_the_event_loops("building an index"):
            node.api("indexes?prefix=", "PUT")
            wait_for("the index is complete", lambda: node.api("indexes")["indexes"][0]["complete"])
        self.preads.unlink()
        self.restart_cold(self.nodes)
        with self.beside_the_event_loops("ranges"):
            for number in range(10, 40):
                self.assertTrue(node.api(f"range?prefix=k{number}&limit=5&reverse={number % 2}")["items"])

    def test_long_batches_that_are_the_first_to_meet_the_disk(self):
        first, second, absent = self.fill("--change-log", "64M")
        absent.stop()
        side_by_side(lambda number: first.write(f"h{number}".encode(), b"v" * 900), range(400))
        for node in first, second:
            node.stop()
            node.start(self.nodes)
        wait_for("both serve", lambda: all(node.call("GET", "/health").status == 200 for node in (first, second)))
        del self.box.environment["LD_PRELOAD"]  # an opening reads on the event loop
        with self.beside_the_event_loops("the change log"):
            self.assertGreater(len(second.api("changes?since=oldest")["changes"]), SOME)
        with self.beside_the_event_loops("hints"):
            absent.start(self.nodes)
            wait_for("the hints are delivered", lambda: "No node keeps hints" in self.box.run("ringctl", "hints").stdout)

    def test_a_join(self):
        self.restart_cold(self.fill())
        nodes = [*self.nodes, self.node_with_redis("n4")]
        with self.beside_the_event_loops("a join"):
            nodes[-1].start(nodes)
            settle(nodes)
            wait_for("the moved keys are dropped",
                     lambda: sum(each["keys"] for each in nodes[0].api("members")["members"]) == 3 * KEYS)

    def test_repair_after_a_split(self):
        first, second, apart = self.fill()
        self.restart_cold(self.nodes)
        self.cut(apart, [first, second])
        side_by_side(lambda key: first.write(key, b"sibling"), some("k"))
        with self.beside_the_event_loops("repair"):
            self.cut(apart, [])
            wait_for("the copies are equal", lambda: len({
                str(node.api(f"tree?peer={peer.name}")["hash"]) for node, peer in ((first, apart), (apart, first))}) == 1)


if __name__ == "__main__":
    unittest.main()
