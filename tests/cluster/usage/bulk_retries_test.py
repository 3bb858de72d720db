# SPDX-License-Identifier: GPL-3.0-or-later
"""A job knows its own failed write when it repeats it. RINGMASTER_SEED=N gives other faults."""

import json
import random
import signal
import threading
import time
import unittest

from bulk_jobs import KINDS, Jobs
from usage import WAIT_SECONDS, Usage, settle, test_seed, wait_for

MAP = "application/vnd.ringmaster.map+json"


class RandomFaults(Jobs):
    maxDiff = 2000

    def disturb(self, chance):
        """Makes one fault, and ends it after a time that may outlast a request."""
        node = chance.choice(self.nodes)
        links = [{"peer": other.name, "cut": chance.choice(["both", "in", "out"])} for other in self.nodes if other is not node]
        fault = chance.choice([None, {"links": links}, {"links": links[:1]}, {"disk": {"slow_ms": 4000}}])
        seconds = chance.uniform(0.2, 6)
        print(f"{node.name}, {seconds:.1f} s: {fault or 'stalls'}")
        node.api("faults", "POST", fault) if fault else node.process.send_signal(signal.SIGSTOP)
        threading.Event().wait(seconds)
        node.process.send_signal(signal.SIGCONT)
        self.set_links(delay_ms=40)

    def test_each_job_ends_as_an_undisturbed_one(self):
        chance = random.Random(test_seed())
        self.prepare(list(KINDS), share=0.4)
        self.begin_all(signal.SIGSTOP)
        for job in self.jobs:
            job.process.send_signal(signal.SIGCONT)
        for _ in range(4):
            threading.Event().wait(chance.uniform(0, 0.5))
            self.disturb(chance)
        self.set_links()
        codes = [job.process.wait(WAIT_SECONDS) for job in self.jobs]
        settle(self.nodes)
        self.box.ctl("repair")
        for job, code in zip(self.jobs, codes):
            with self.subTest(job.name):
                self.assertEqual(code, 0, job.output.read_text()[-1500:])
                self.assertNotIn("warning", job.output.read_text())
                found = job.result()
                self.assertEqual({key: found.get(key) for key in found | job.after if found.get(key) != job.after.get(key)}, {})


class BulkRetries(Usage):
    def begin(self, *arguments):
        self.output = self.box.folder / "out"
        return self.box.spawn([self.box.programs / "ringctl", *arguments], self.output)

    def test_a_map_of_a_batch_is_repeated_alone(self):
        first, second, *stalled = nodes = self.cluster(size=4)
        primaries = {key: [each["node"] for each in first.api(f"placement/{key}")["preference_list"]]
                     for key in (f"k{number}" for number in range(100))}
        keys = [key for key, names in primaries.items() if names[0] == "n1"]
        late = next(key for key in keys if second.name not in primaries[key])
        keys = [key for key in keys if second.name in primaries[key]][:4] + [late]
        file = self.save("maps.jsonl", "".join(json.dumps({"key": key, "value": '{"a":"b"}', "content_type": MAP}) + "\n"
                                               for key in keys))
        for node in stalled:
            node.api("faults", "POST", {"disk": {"slow_ms": 9000}})
        job = self.begin("import", file, "--url", first.url)
        wait_for("a write has failed", lambda: any("error" in each for each in first.api("traces")["traces"]))
        for node in nodes:
            node.api("faults", "POST", {"clear": True})
        self.assertEqual(job.wait(WAIT_SECONDS), 0, self.output.read_text())

    def test_an_attempt_that_only_a_lost_node_has_is_no_sibling_and_outlasts_no_delete(self):
        first, *others = nodes = self.cluster()
        self.box.ctl("import", self.save("old.tsv", "".join(f"k{number}\told\n" for number in range(3000))))
        for node in others:
            node.api("faults", "POST", {"links": [{"peer": first.name, "cut": "both"}]})
        self.box.ctl("import", self.save("new.tsv", "".join(f"k{number}\tnew\n" for number in range(3000))))
        self.box.ctl("delete", "--prefix", "k1", "--yes", "--url", others[0].url)
        for node in others:
            node.cut([])
        settle(nodes)
        self.box.ctl("repair")
        self.assertEqual(sorted(self.box.ctl("export", "-", "--format", "tsv").splitlines()),
                         sorted(f"k{number}\tnew" for number in range(3000) if str(number)[0] != "1"))
        self.assertEqual(first.api("conflicts")["conflicts"], [])

    def test_a_stall_does_not_move_an_expiry(self):
        first, stalled, _ = self.cluster()
        end = round(time.time() * 1000) + 600_000
        file = self.save("in.jsonl", "".join(json.dumps({"key": f"k{number}", "value": "v", "expires_ms": end}) + "\n"
                                             for number in range(300)))
        stalled.process.send_signal(signal.SIGSTOP)
        threading.Timer(7, stalled.process.send_signal, [signal.SIGCONT]).start()
        self.box.ctl("import", file)
        ends = [json.loads(line)["expires_ms"] for line in self.box.ctl("export", "-", "--url", first.url).splitlines()]
        self.assertLess(sorted(ends)[len(ends) * 9 // 10] - end, 4000)

    def test_an_undo_repeats_what_only_a_lost_node_has_stored(self):
        first, *others = nodes = self.cluster("--history", 3)
        keys = [b"k%d" % number for number in range(40)]
        for key in keys:
            first.write(key, b"v", query="?w=3")
        self.box.ctl("delete", "--prefix", "k", "--yes", "--receipt", "receipt")
        wait_for("all have the deletes", lambda: all(node.api("stats")["tombstones"] == len(keys) for node in nodes))
        first.api("faults", "POST", {"disk": {"slow_ms": 3000}})
        job = self.begin("undo", "--receipt", "receipt", "--yes")
        wait_for("n1 has stored a value", lambda: job.poll() is not None or any(
            first.api(f"history/{key.decode()}")["siblings"][0].get("value") for key in keys))
        first.cut(others)
        self.assertEqual(job.wait(WAIT_SECONDS), 0, self.output.read_text())
        self.assertEqual({each["value"] for key in keys for each in others[0].read(key)["siblings"]}, {"v"})


if __name__ == "__main__":
    unittest.main()
