# SPDX-License-Identifier: GPL-3.0-or-later
"""Clients of one node do not notice that another node stops or restarts."""

import signal
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import datetime, timedelta

from usage import Usage, settle, wait_for

WRITERS = 16


class Stops(Usage):
    @contextmanager
    def writing_through(self, node):
        """Half of the writers use strict keys. All writes must succeed."""
        answers = []
        ending = threading.Event()

        def write(writer):
            prefix = "strict" if writer % 2 else "ordinary"
            while not ending.is_set():
                answers.append(node.call("PUT", f"/api/v1/kv/{prefix}-{writer}-{len(answers)}", b"v"))

        def await_more():
            enough = len(answers) + 10 * WRITERS
            wait_for("more writes are answered", lambda: len(answers) >= enough)

        with ThreadPoolExecutor(WRITERS) as pool:
            writers = [pool.submit(write, writer) for writer in range(WRITERS)]
            try:
                await_more()
                yield
                await_more()
            finally:
                ending.set()
            for writer in writers:
                writer.result()
        self.assertEqual([answer.body for answer in answers if answer.status != 200], [])

    def test_stops_and_restarts_fail_no_forwarded_write(self):
        nodes = self.cluster("--strict", "strict", size=5)
        with self.writing_through(nodes[0]):
            for node in nodes[1:]:
                node.stop()
                node.start(nodes)
                settle(nodes)
                self.said(0, "cluster", "restart", node.name, "--yes")
        self.assertIn("n2 is about to stop", nodes[0].log.read_text())
        self.assertNotIn("stopping although", "".join(node.log.read_text() for node in nodes))

    def test_a_planned_stop_warns_only_when_the_node_stays_away(self):
        one, two, three = self.cluster()
        begin = len(one.log.read_text())

        def lines_with(text):
            return [line.split() for line in one.log.read_text()[begin:].splitlines() if text in line]

        two.stop()
        wait_for("n1 warns that it cannot connect", lambda: lines_with("warning n1 no connection to"))
        (stopped,), (warned,) = lines_with("lost the link with n2"), lines_with("no connection to")
        self.assertEqual(stopped[1], "info")
        self.assertGreater(datetime.fromisoformat(warned[0]) - datetime.fromisoformat(stopped[0]), timedelta(seconds=1))
        for warning in lines_with(" warning "):
            self.assertRegex(" ".join(warning), "no connection to|sees n. as")
        three.process.kill()
        wait_for("n1 warns of the kill", lambda: lines_with("warning n1 lost the link with n3"))

    def test_a_frozen_peer_does_not_keep_a_node_from_stopping(self):
        one, two, _ = self.cluster()
        two.process.send_signal(signal.SIGSTOP)
        self.addCleanup(two.process.send_signal, signal.SIGCONT)
        one.stop()
        self.assertEqual(one.process.returncode, 0)


if __name__ == "__main__":
    unittest.main()
