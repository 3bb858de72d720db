# SPDX-License-Identifier: GPL-3.0-or-later
"""Locks and counters on real processes under kills, cuts, lost disks and ring changes.

RINGMASTER_CHAOS_SECONDS makes the run longer. The history is judged here once more, by simpler rules."""

import collections
import itertools
import json
import os
import random
import shutil
import signal
import time
import unittest

from usage import WAIT_SECONDS, Usage, settle, wait_for


class StrictChaos(Usage):
    def let_clients_work(self):
        size = self.history.stat().st_size
        wait_for("the clients go on", lambda: self.history.stat().st_size > size + 100_000)

    def kill(self, node, *_):
        node.stop(signal.SIGKILL)
        self.let_clients_work()
        node.start(self.nodes)

    def kill_two(self, node, other):
        other.end(signal.SIGKILL)
        self.kill(node)
        other.start(self.nodes)

    def cut_link(self, node, other):
        self.cut(node, [other])
        self.let_clients_work()
        self.cut(node, [])

    def split(self, *side):
        for node in side:
            self.cut(node, [other for other in self.nodes if other not in side])
        self.let_clients_work()
        for node in side:
            self.cut(node, [])

    def lose_disk(self, node, _):
        node.stop(signal.SIGKILL)
        shutil.rmtree(node.data)
        node.start(self.nodes)

    def leave_and_join(self, node, other):
        wait_for("the leave begins", lambda: node.api("cluster/leave", "POST"))
        self.kill(other)
        wait_for("it has left", lambda: node.api("cluster/progress")["state"] == "LEFT")
        wait_for("the join begins", lambda: node.api("cluster/join", "POST"))

    def change_n(self, node, _):
        replicas = 8 - node.api("members")["replicas"]
        wait_for("the change begins", lambda: node.api("cluster/settings", "POST", {"replicas": replicas, "accept": True}))
        wait_for("N has changed", lambda: node.api("members")["replicas"] == replicas)

    def all_vote(self):
        views = [node.api("members") for node in self.nodes]
        return all(not view["moving_votes"] and all(each.get("votes", True) for each in view["members"]) for view in views)

    def judge_counter(self, calls):
        outcomes = collections.Counter(end["outcome"] for call, end in calls if call["op"] == "incr")
        last = calls[-1][1]
        if last["outcome"] == "ok":
            self.assertIn(int(last["value"] or 0) - outcomes["ok"], range(outcomes["unknown"] + 1), last)

    def judge_lock(self, calls):
        """A holder has begun its release before the next one is told that it has the lock."""
        grants = sorted((end["version"], end["time_ns"]) for call, end in calls if call["op"] == "put" and end["outcome"] == "ok")
        releases = {call["if_version"]: call["time_ns"] for call, end in reversed(calls)
                    if call["op"] == "delete" and end["outcome"] in ("ok", "unknown")}
        for (token, _), (following, granted) in itertools.pairwise(grants):
            self.assertLess(token, following)
            self.assertLess(releases[token], granted)

    def test_locks_and_counters_hold(self):
        self.nodes = self.cluster("--strict", "s/", "--tokens", 8, size=6)
        self.history, report = self.save("history", ""), self.box.folder / "report"
        check = self.box.spawn([self.box.programs / "ringctl", "check", "--strict", "--json", "--seconds", 86400,
                                "--history", self.history], report)
        self.let_clients_work()
        acts = [self.kill, self.cut_link, self.leave_and_join, self.split, self.lose_disk, self.kill_two, self.change_n]
        until = time.monotonic() + float(os.environ.get("RINGMASTER_CHAOS_SECONDS", 0))
        chance = random.Random(1)
        for done, act in enumerate(itertools.cycle(acts)):
            if done >= len(acts) and time.monotonic() > until:
                break
            act(*chance.sample(self.nodes, 2))
            settle(self.nodes)
            wait_for("all vote again", self.all_vote)
        check.send_signal(signal.SIGINT)
        self.assertEqual(check.wait(WAIT_SECONDS), 0, report.read_text())
        print(done, "acts:", report.read_text())
        by_key = collections.defaultdict(dict)
        for line in map(json.loads, self.history.read_text().splitlines()):
            by_key[line["key"]].setdefault(line["id"], []).append(line)
        self.assertGreater(len(by_key), 3)
        for key, calls in by_key.items():
            (self.judge_lock if "-lock-" in key else self.judge_counter)(list(calls.values()))


if __name__ == "__main__":
    unittest.main()
