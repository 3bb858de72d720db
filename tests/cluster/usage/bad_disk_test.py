# SPDX-License-Identifier: GPL-3.0-or-later
"""One damaged file of one node of three costs nothing.

In each run two nodes acknowledge writes while the third is down. Both then end, and one file of one of them is harmed.
That node returns with the third one, so for a while the only sound copy of the writes is down.
RINGMASTER_DAMAGE_RUNS sets the number of runs, and RINGMASTER_SEED changes their choices.
"""

import collections
import os
import random
import shutil
import signal
import unittest

from bad_disk import files_of, harm_one_file
from usage import Usage, settle, test_seed, wait_for

RUNS = int(os.environ.get("RINGMASTER_DAMAGE_RUNS", 6))
SEED = test_seed()
KEYS = 200
IMPATIENT = "?timeout_ms=300"
PATIENT = "?timeout_ms=30000"


def values_in(answer):
    return {each["value"] for each in answer.get("siblings", []) if not each.get("deleted")}


class BadDisk(Usage):
    def test_no_acknowledged_write_is_lost_and_no_number_repeats(self):
        self.nodes = self.cluster("--strict", "count,lock/", "--reap-after", 1, "--reap-quiet", 1)
        self.expected = {}  # the values of each key
        self.highest = 0  # that the counter has returned
        self.earlier_folders = {node: collections.deque(maxlen=4) for node in self.nodes}
        outcomes = collections.Counter()
        for seed in range(SEED, SEED + RUNS):
            self.chance = random.Random(seed)
            print(f"seed {seed}:", end=" ", flush=True)
            try:
                outcome = self.survive_damage(seed)
            except AssertionError:
                self.box.print_logs()
                raise
            print(outcome, flush=True)
            outcomes[outcome] += 1
        print(dict(outcomes))

    def test_a_single_node_that_has_lost_commits_repeats_no_version(self):
        node = self.serve()
        self.box.ctl("strict", "add", "lock/")
        versions = []
        node.write(b"lock/a", b"held", query="?overwrite=true")
        self.box.ctl("backup", "saved")
        for run in range(3):
            mark = f"<mark {run}>".encode()
            node.write(b"mark", mark)
            versions += [node.api(f"kv/lock/a{PATIENT}&overwrite=true", "PUT", b"held")["version"] for _ in range(3)]
            node.stop(signal.SIGKILL)
            log = node.data / "ringmaster.db-wal"
            self.assertIn(mark, log.read_bytes())
            log.write_bytes(log.read_bytes().replace(mark, mark.upper()))
            node.start()
            settle([node])
        # Whether the lost commits held a promise depends on timing, so the size of each skip is checked.
        self.assertGreater(min(versions[3] - versions[2], versions[6] - versions[5]), 10**9)
        node.stop()
        successor = self.serve(name="m1")
        self.box.ctl("restore", "saved", "--yes")
        self.assertGreater(successor.api(f"kv/lock/a{PATIENT}&overwrite=true", "PUT", b"held")["version"], versions[-1])

    def survive_damage(self, run):
        victim, witness, absent = self.chance.sample(self.nodes, 3)
        if self.chance.random() < 0.3:
            self.move_journal_to_sheets(victim)
        self.write_some(victim)
        self.earlier_folders[victim].append(files_of(victim))
        absent.stop(signal.SIGKILL)
        self.write_some(victim)
        self.earlier_folders[victim].append(files_of(victim))
        lock, cart = f"lock/{run}", f"cart/{run}"
        self.count(victim, PATIENT, must_succeed=True)
        victim.api(f"kv/{lock}{PATIENT}", "PUT", b"ann", {"If-None-Match": "*"})
        victim.write(cart.encode(), b"milk", query=PATIENT)
        self.expected |= {lock: {"ann"}, cart: {"milk"}}

        ending = self.chance.choice([signal.SIGTERM, signal.SIGKILL, signal.SIGKILL])
        victim.end(ending)
        witness.stop(signal.SIGKILL)
        print(ending.name, harm_one_file(victim, self.earlier_folders[victim], self.chance), end=": ", flush=True)
        log_begins = victim.log.stat().st_size
        absent.start(self.nodes)
        needs_operator = self.start_as_told(victim)

        def is_outdated():  # The damage has taken the record of its last start. It serves nothing until it is refilled.
            return b"is older than the one that it ran with last" in victim.log.read_bytes()[log_begins:]

        wait_for("the two nodes meet", lambda: is_outdated() or victim.name in absent.reaches())
        asked = self.chance.choice([victim, absent])
        if not is_outdated():
            self.try_to_break_promises(asked, lock, cart)

        witness.start(self.nodes)
        self.await_whole_cluster()
        self.check_all_keys()
        self.count(absent, PATIENT, must_succeed=True)
        for folder in victim.data.glob("set-aside-*"):
            shutil.rmtree(folder)
        said = victim.log.read_bytes()[log_begins:]
        signs = {b"was rebuilt": "rebuilt", b"set its data aside": "set aside", b"may be missing": "new actor",
                 b"moved or copied": "compared", b"is repaired": "key repaired"}
        return "--rejoin" if needs_operator else next((signs[sign] for sign in signs if sign in said), "no sign")

    def move_journal_to_sheets(self, node):
        sheets = node.data / "ringmaster.db-sheets"

        def is_next_write_on_a_sheet():
            mark = os.urandom(8).hex()
            self.replace(node, {"load": mark * (1 if sheets.exists() else 6000)})
            return sheets.exists() and mark.encode() in sheets.read_bytes()

        wait_for("the journal is on sheets", is_next_write_on_a_sheet)

    def write_some(self, node):
        keys = [f"plain/{number}" for number in self.chance.sample(range(KEYS), 30)]
        for part in (keys[:25], *([key] for key in keys[25:])):
            self.replace(node, {key: self.chance.choice([None, *[self.chance.randbytes(20).hex()] * 3]) for key in part})

    def replace(self, node, values):
        entries = [{"key": key, "context": read["context"], **({"op": "put", "value": value} if value else {"op": "delete"})}
                   for (key, value), read in zip(values.items(), self.read(node, values, PATIENT))
                   if value or values_in(read)]
        if entries:
            results = node.api(f"batch{PATIENT}", "POST", {"entries": entries})["results"]
            self.assertEqual({result["status"] for result in results}, {200}, results)
        self.expected |= {key: {value} if value else set() for key, value in values.items()}

    @staticmethod
    def read(node, keys, query):
        return node.api(f"batch{query}", "POST", {"entries": [{"op": "get", "key": key} for key in keys]})["results"]

    def count(self, node, query, must_succeed=False):
        answer = node.call("POST", f"/api/v1/incr/count{query}")
        if answer.status == 200 or must_succeed:
            self.assertEqual(answer.status, 200, answer.body)
            number = int(*values_in(answer.json))
            self.assertGreater(number, self.highest)
            self.highest = number

    def start_as_told(self, node):
        """Returns true if the node has refused its store, and has named the command that helps."""
        node.start(self.nodes)
        wait_for("the node answers or ends", lambda: node.process.poll() is not None or node.call("GET", "/health"))
        if node.process.poll() is None:
            return False
        self.assertEqual(node.process.returncode, 3)
        refusal = node.log.read_text().splitlines()[-2]
        self.assertIn("Start the node once with --rejoin", refusal)
        print(refusal.split('"')[-1].split(" Start the")[0], end=" ")
        node.options.append("--rejoin")
        node.start(self.nodes)
        node.options.remove("--rejoin")
        return True

    def try_to_break_promises(self, node, lock, cart):
        """Each request may fail, but none may succeed with a wrong result."""
        wait_for("the node takes requests", lambda: node.call("GET", "/health").status == 200)
        self.count(node, IMPATIENT)
        self.assertNotEqual(node.call("PUT", f"/api/v1/kv/{lock}{IMPATIENT}", b"bob", {"If-None-Match": "*"}).status, 200)
        self.assertNotEqual(node.call("GET", f"/api/v1/kv/{cart}{IMPATIENT}&sloppy=false").status, 404)
        node.write(cart.encode(), b"tea", query=PATIENT)
        self.expected[cart].add("tea")

    def await_whole_cluster(self):
        def is_whole(node):
            stats = node.api("stats")
            return (node.call("GET", "/health").json.get("status") == "ok" and stats["hints"]["count"] == 0
                    and all(member.get("votes", True) for member in node.api("members")["members"]))

        settle(self.nodes)
        wait_for("no damage is left", lambda: self.box.run("ringctl", "scrub").returncode == 0)
        wait_for("all nodes are whole", lambda: all(map(is_whole, self.nodes)))
        self.assertNotIn("LOSS", self.box.ctl("status"))

    def check_all_keys(self):
        strict = [key for key in self.expected if key.startswith("lock/")]
        ordinary = [key for key in self.expected if key not in strict]
        node = self.chance.choice(self.nodes)
        for keys, query in ((strict, PATIENT), (ordinary, PATIENT + "&r=3")):
            for key, read in zip(keys, self.read(node, keys, query)):
                self.assertIn(read["status"], (200, 404), read)
                self.assertEqual(values_in(read), self.expected[key], key)


if __name__ == "__main__":
    unittest.main()
