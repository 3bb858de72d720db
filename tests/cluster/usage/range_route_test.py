# SPDX-License-Identifier: GPL-3.0-or-later
"""GET /range on a real node: bad input, and an index that is damaged on the disk."""

import contextlib
import sqlite3
import unittest

from usage import Usage, settle, wait_for

INDEX_AREA = b"\x87\x80\x04"  # 65543, as in a row of the journal
LOSS_OF_SECOND_ROW = INDEX_AREA + b"\x04ka/2\x00"
ROW_WITH_WRONG_CHECK = INDEX_AREA + b"\x04ka/0\x01\x04junk"


class RangeRoute(Usage):
    def setUp(self):
        super().setUp()
        self.node = self.serve()
        self.node.options.remove("--first-start")
        self.box.ctl("cluster", "finalize", "--yes")
        for key in b"a/1", b"a/2", b"a/3", b"b":
            self.node.write(key, b"v")
        self.node.api("indexes?prefix=a/", "PUT")
        wait_for("the index is complete", lambda: self.keys() == ["a/1", "a/2", "a/3"])

    def keys(self):
        return [item["key"] for item in self.node.api("range?prefix=a/")["items"]]

    def change_rows(self, changes):
        """Through the journal, because the seals of segments would correct or refuse a changed name."""
        self.node.stop()
        with contextlib.closing(sqlite3.connect(self.node.data / "ringmaster.db")) as store, store:
            store.execute("INSERT INTO journal SELECT max(seq) + 1, ? FROM slots", (b"\x01" + changes,))
        self.node.start()
        settle([self.node])

    def test_bad_requests_say_what_to_do(self):
        cursor = self.node.api("range?prefix=a/&limit=1")["next_cursor"]
        for query, status, text in [
                ("prefix=b", 409, "ringctl index add 'b'"), ("start=a/1", 409, "ringctl index add ''"),
                ("prefix=b%27%0A", 409, "ringctl index add PREFIX"), ("start=a/2&end=a/1", 400, "lower bound"),
                ("prefix=a/&cursor=%21", 400, "cursor"), (f"prefix=a/&reverse=true&cursor={cursor}", 400, "cursor"),
                (f"prefix=a/2&cursor={cursor}", 400, "cursor"), ("prefix=a/&limit=1001", 400, "1000"),
                ("prefix=a/" + "x" * 5000, 413, "4096")]:
            answer = self.node.call("GET", f"/api/v1/range?{query}")
            self.assertEqual(answer.status, status, query)
            self.assertIn(text, answer.json["message"])

    def test_the_scrubber_mends_a_lost_row(self):
        self.change_rows(LOSS_OF_SECOND_ROW)
        self.assertEqual(self.keys(), ["a/1", "a/3"])
        self.box.ctl("scrub")
        wait_for("the row is stored", lambda: self.node.api("indexes")["mended_rows"] == 1)
        self.assertEqual(self.keys(), ["a/1", "a/2", "a/3"])

    def test_a_damaged_row_gives_no_wrong_page_and_is_built_anew(self):
        self.change_rows(LOSS_OF_SECOND_ROW + ROW_WITH_WRONG_CHECK)
        pages = []
        wait_for("the index answers", lambda: pages.append(self.keys()) is None)
        self.assertEqual(pages, [["a/1", "a/2", "a/3"]])


if __name__ == "__main__":
    unittest.main()
