# SPDX-License-Identifier: GPL-3.0-or-later
"""A loaded node commits to its sheet file. It has no peer, so no repair can hide a loss."""

import http.client
import itertools
import signal
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from usage import Node, Usage, found, wait_for
from processes import Failure, Refused
from stored_sheets import SHEET_FILE, load_until_sheets_are_used

MIB = 1 << 20
CLIENTS = 4


def value_of(key: str) -> bytes:
    """Takes from a part of one sheet to some dozens."""
    return key.encode().ljust((100, 4000, 200_000)[sum(key.encode()) % 3], b".")


def write_until_the_node_ends(node: Node, prefix: str, acknowledged: list[str]) -> None:
    with suppress(OSError, http.client.HTTPException, Failure):
        for key in (f"{prefix}-{number}" for number in itertools.count()):
            with suppress(Refused):
                node.write(key.encode(), value_of(key))
                acknowledged.append(key)


class SheetFile(Usage):
    def loaded_node(self, *options: str) -> Node:
        node: Node = self.serve(*options)
        node.options.remove("--first-start")
        self.box.ctl("cluster", "finalize", "--yes")
        load_until_sheets_are_used(node)
        return node

    def end_under_load(self, node: Node, how: signal.Signals, writes: int) -> list[str]:
        acknowledged: list[str] = []
        with ThreadPoolExecutor(CLIENTS) as pool:
            for client in range(CLIENTS):
                pool.submit(write_until_the_node_ends, node, str(client), acknowledged)
            try:
                wait_for("enough is written", lambda: len(acknowledged) >= writes)
            finally:
                node.stop(how)
        return acknowledged

    def assert_restarts_with(self, node: Node, keys: list[str]) -> None:
        found([node])
        self.assertEqual([key for key in keys if node.call("GET", f"/api/v1/raw/{key}").body != value_of(key)], [])
        self.assertEqual(node.call("GET", "/health").json["status"], "ok")

    def test_a_kill_loses_nothing_after_the_sheets_were_reused(self) -> None:
        node = self.loaded_node()
        keys = self.end_under_load(node, signal.SIGKILL, writes=1200)
        self.assertFalse(b"end of the load" in (node.data / SHEET_FILE).read_bytes())
        self.assert_restarts_with(node, keys)

    def test_a_kill_of_a_relaxed_node_loses_nothing(self) -> None:
        node = self.loaded_node("--durability", "relaxed")
        keys = self.end_under_load(node, signal.SIGKILL, writes=100)
        self.assertTrue((node.data / SHEET_FILE).exists())
        self.assert_restarts_with(node, keys)

    def test_a_stop_under_load_leaves_no_file(self) -> None:
        node = self.loaded_node()
        keys = self.end_under_load(node, signal.SIGTERM, writes=100)
        self.assertFalse((node.data / SHEET_FILE).exists())
        self.assert_restarts_with(node, keys)

    def test_the_space_returns_after_the_load(self) -> None:
        node = self.loaded_node()
        node.write(b"last", value_of("last"))
        wait_for("the folder is small", lambda: sum(512 * file.stat().st_blocks for file in node.data.iterdir()) < 20 * MIB)
        node.stop(signal.SIGKILL)
        self.assert_restarts_with(node, ["last"])


if __name__ == "__main__":
    unittest.main()
