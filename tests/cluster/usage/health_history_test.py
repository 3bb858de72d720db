# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes remember findings and figures over a lost quorum, a kill, a restart and a damaged file."""

import json
import signal
import unittest

from usage import Usage, settle, wait_for


def outages(node):
    return [each for each in node.api("findings/history?figures=false")["findings"] if each["subjects"] == ["n2", "n3"]]


def writes(node):
    return sum(span["writes"] for span in node.api("findings/history")["figures"])


class HealthHistory(Usage):
    def test_the_night_can_be_read_in_the_morning(self):
        nodes = self.cluster()
        first, file = nodes[0], nodes[0].data / "health-history"
        for number in range(20):
            first.write(b"key%d" % number, b"value")
        wait_for("the writes are counted", lambda: sum(map(writes, nodes)) >= 20)

        for node in nodes[1:]:
            node.stop(signal.SIGKILL)
        wait_for("the outage is stored", lambda: file.exists() and '["n2","n3"]' in file.read_text())
        [begun] = outages(first)
        self.assertTrue(begun["open"])
        self.assertRegex(self.said(0, "health", "--history"), r"n2 and n3 .*until now(.|\n)*No history came from n2, n3")

        first.stop(signal.SIGKILL)
        with file.open("ab") as damaged:
            damaged.write(b"\0\xff half a line")
        first.start(nodes)
        self.await_text(first.log, "damaged lines")
        for node in nodes[1:]:
            node.start(nodes)
        settle(nodes)
        wait_for("the outage has ended", lambda: not any(each["open"] for each in outages(first)))
        self.assertEqual(outages(first)[0]["since"], begun["since"])

        first.write(b"last", b"value")
        counted = list(map(writes, nodes))
        for node in nodes:
            node.stop()
        for node in nodes:
            node.start(nodes)
        settle(nodes)
        self.assertGreater(sum(counted), 0)
        self.assertEqual(list(map(writes, nodes)), counted)
        listed = json.loads(self.said(0, "health", "--history", "--json"))["findings"]
        self.assertIn((["n2", "n3"], begun["since"]), [(each["subjects"], each["since"]) for each in listed])

    def test_no_answer_is_no_history(self):
        self.said(3, "health", "--history", "--url", f"http://{self.box.free_address()}")


if __name__ == "__main__":
    unittest.main()
