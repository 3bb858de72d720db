# SPDX-License-Identifier: GPL-3.0-or-later
"""Each job on many keys goes through an outage, a cancel and a dry run."""

import fcntl
import json
import os
import select
import signal
import subprocess
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from bulk_jobs import Delete, Export, Import, Jobs, Restore
from usage import WAIT_SECONDS, Usage, settle, wait_for

OUTAGE_SECONDS = 10
LARGE = "x" * 3000  # beyond the limit of the second cluster


class BulkJobs(Jobs):
    def setUp(self):
        super().setUp()
        self.prepare()

    def test_outage(self):
        self.begin_all(signal.SIGSTOP)
        self.set_links(cut="both")
        for job in self.jobs:
            job.process.send_signal(signal.SIGCONT)
        with self.assertRaises(subprocess.TimeoutExpired):
            self.jobs[0].process.wait(OUTAGE_SECONDS)
        self.assertEqual({job.name: job.process.poll() for job in self.jobs}, {job.name: None for job in self.jobs})
        self.set_links()
        for job in self.jobs:
            with self.subTest(job.name):
                self.assertEqual(job.process.wait(WAIT_SECONDS), 0, job.output.read_text()[-2000:])
                settle(self.nodes)
                self.assertTrue(job.is_done())

    def test_cancel(self):
        self.begin_all(signal.SIGINT)
        codes = {job.name: job.process.wait(WAIT_SECONDS) for job in self.jobs}
        self.assertEqual(codes, {job.name: job.cancelled for job in self.jobs})
        self.set_links()
        for job in self.jobs:
            with self.subTest(job.name):
                self.assertTrue(job.is_untouched() if isinstance(job, Export) else not job.is_done())
                self.box.ctl(*job.command)
                self.assertTrue(job.is_done())

    def test_a_frozen_node(self):
        self.jobs = [job for job in self.jobs if not isinstance(job, Restore)]  # which needs every replica
        self.begin_all(signal.SIGSTOP)
        self.nodes[1].process.send_signal(signal.SIGSTOP)
        self.addCleanup(self.nodes[1].process.send_signal, signal.SIGCONT)
        for node in self.nodes[0], self.nodes[2]:
            node.api("faults", "POST", {"clear": True})
        for job in self.jobs:
            job.process.send_signal(signal.SIGCONT)
        for job in self.jobs:
            with self.subTest(job.name):
                self.assertEqual(job.process.wait(180), 0, job.output.read_text()[-2000:])

    def test_the_first_node_answers_but_is_cut_off(self):
        first, *others = self.nodes
        self.cut(first, others)
        for job in self.jobs:
            if not isinstance(job, Restore):  # which needs every replica
                with self.subTest(job.name):
                    self.box.ctl(*job.command)
                    self.assertTrue(job.is_done())

    def test_dry_run(self):
        for job in self.jobs:
            with self.subTest(job.name):
                job.spoil()
                before = job.contents()
                dry = self.box.run("ringctl", *job.command, "--json", "--dry-run")
                self.assertEqual(job.contents(), before)
                self.assertFalse(isinstance(job, Export) and job.target.exists())
                real = self.box.run("ringctl", *job.command, "--json")
                verdict = job.verdict(json.loads(real.stdout))
                self.assertEqual(job.verdict(json.loads(dry.stdout)), verdict)
                self.assertGreaterEqual(verdict[0], job.count - 1)
                if isinstance(job, (Import, Export, Delete)):
                    self.assertEqual(dry.returncode, real.returncode)


class Imports(Usage):
    def test_the_dry_run_refuses_what_the_import_refuses(self):
        self.serve("--strict", "strict/", "--max-value-bytes", 2048)
        self.box.ctl("cluster", "finalize", "--yes")

        def merging(key, kind, value):
            return {"key": key, "value": value, "content_type": f"application/vnd.ringmaster.{kind}+json"}

        held = [merging("counter", "counter", 1), merging("map", "map", {"a": 1}), {"key": "strict/k", "value": "v"}]
        records = [merging("new", "map", {"price": 1.5}), merging("new", "set", "text"), merging("new", "counter", "x"),
                   merging("counter", "counter", 2), merging("counter", "set", ["a"]), merging("map", "map", {"a": 2}),
                   merging("map", "map", {"b": 2}), {"key": "strict/k", "value": "w"}, {"key": "map", "value": LARGE},
                   {"key": "strict/k", "values": [{"value": "a"}, {"value": "b"}]}, {"key": "new", "value": LARGE}]
        verdicts = set()
        for rule in "replace", "sibling", "skip":
            for record in records:
                with self.subTest(rule=rule, record=str(record)[:80]):
                    self.box.ctl("import", self.save("held.jsonl", "\n".join(map(json.dumps, held))))
                    command = ["import", self.save("one.jsonl", json.dumps(record)), "--on-conflict", rule]
                    dry, real = (self.box.run("ringctl", *command, *more) for more in (["--dry-run"], []))
                    self.assertEqual(dry.returncode == 0, real.returncode == 0, dry.stderr + real.stderr)
                    verdicts.add(real.returncode == 0)
        self.assertEqual(verdicts, {True, False})

    def test_the_dry_run_of_a_restore_knows_the_limit_of_a_value(self):
        self.serve(name="large").write(b"k", LARGE.encode())
        self.box.ctl("backup", "backup")
        self.serve("--max-value-bytes", 2048, name="small")
        dry, real = (json.loads(self.box.run("ringctl", "restore", "backup", "--yes", "--json", *more).stdout)
                     for more in (["--dry-run"], []))
        self.assertEqual((dry["effects"]["refused"]["count"], real["refused"]), (1, 1))

    def test_a_job_that_waits_for_a_pipe_ends_on_a_signal_but_outlasts_its_terminal(self):
        node, pipe = self.serve(), self.box.folder / "pipe"
        os.mkfifo(pipe)

        def begin(command, *before):
            job = self.box.spawn([*before, self.box.programs / "ringctl", command, pipe], self.box.folder / "out")
            wait_for("it has the pipe", lambda: pipe.resolve() in map(Path.resolve, Path(f"/proc/{job.pid}/fd").iterdir()))
            return job

        node.write(b"more than a pipe holds", 500_000 * b"v")
        with open(os.open(pipe, os.O_RDONLY | os.O_NONBLOCK)) as unread:
            export = begin("export")
            wait_for("it writes", lambda: select.select([unread], [], [], 0)[0])
            export.terminate()
            self.assertEqual(export.wait(WAIT_SECONDS), -signal.SIGTERM)
        job = begin("import")
        job.terminate()
        self.assertEqual(job.wait(WAIT_SECONDS), -signal.SIGTERM)
        job = begin("import", "nohup")
        job.send_signal(signal.SIGHUP)
        pipe.write_text("k\tv\n")
        self.assertEqual((job.wait(WAIT_SECONDS), len(node.read(b"k")["siblings"])), (0, 1))

    def test_without_a_quorum_a_dry_run_fails_and_an_export_keeps_the_old_file(self):
        nodes, table = self.cluster(), self.save("keys.tsv", "k\tv\n")
        self.box.ctl("import", table)
        for node in nodes[1:]:
            node.stop(signal.SIGKILL)
        for command in ["import", table, "--dry-run"], ["export", table, "--keep-going"]:
            self.assertNotEqual(self.box.run("ringctl", *command, "--retry-seconds", 0).returncode, 0, command)
        self.assertEqual(table.read_text(), "k\tv\n")

    def test_the_receipt_has_each_deleted_key_after_a_kill_and_a_full_disk(self):
        node, receipt = self.serve("--history", 4, "--enable-fault-injection"), self.box.folder / "receipt"
        self.box.ctl("import", self.save("keys.tsv", "".join(f"k{number}\tv\n" for number in range(6000))))
        delete = [self.box.programs / "ringctl", "delete", "--prefix", "k", "--yes", "--receipt", receipt]
        node.api("faults", "POST", {"disk": {"slow_ms": 200}})
        job = self.box.spawn(delete, self.box.folder / "out")
        wait_for("it deletes", lambda: receipt.exists() and receipt.stat().st_size)
        job.kill()
        job.wait()
        node.api("faults", "POST", {"clear": True})
        limit = f"trap '' XFSZ; exec prlimit --fsize={receipt.stat().st_size + 10_000} \"$@\" >/dev/null 2>&1"
        self.assertEqual(self.box.spawn(["sh", "-c", limit, "sh", *delete], self.box.folder / "out").wait(WAIT_SECONDS), 1)
        self.assertLess(len(self.box.ctl("keys").split()), 6000)
        self.box.ctl("undo", "--receipt", receipt, "--yes")
        self.assertEqual(len(self.box.ctl("export", "-").splitlines()), 6000)

    def test_only_the_last_read_of_a_busy_counter_counts_in_the_receipt(self):
        node, pipe = self.serve("--history", 1), self.box.folder / "pipe"
        node.api("counter/k?by=5", "POST")
        os.mkfifo(pipe)
        with open(pipe, "r+b", buffering=0) as lines:  # A full pipe holds the delete between its read and its write.
            room = lines.write(bytes(fcntl.fcntl(lines, fcntl.F_GETPIPE_SZ)))
            reads = node.api("stats")["requests"]["get"]
            job = self.box.spawn([self.box.programs / "ringctl", "delete", "--prefix", "k", "--yes", "--receipt", pipe],
                                 self.box.folder / "out")
            wait_for("it has read the counter", lambda: node.api("stats")["requests"]["get"] > reads)
            node.api("counter/k?by=100", "POST")
            lines.read(room)
            self.assertEqual(job.wait(WAIT_SECONDS), 0)
            receipt = self.save("receipt", lines.read(room).decode())
        self.assertEqual(len(receipt.read_text().splitlines()), 2)
        self.assertIn("brought back 1 of 1 key", self.said(0, "undo", "--receipt", receipt, "--yes"))
        self.assertEqual(self.box.ctl("get", "k"), "105")

    def test_a_second_undo_merges_the_copies_of_the_first(self):
        node = self.serve("--history", 4)
        node.write(b"k", b"v")
        self.assertIn("no receipt", self.said(2, "delete", "--prefix", "k", "--yes", "--receipt", self.save("export", "k\tv\n")))
        self.box.ctl("delete", "--prefix", "k", "--yes", "--receipt", "receipt")
        self.box.ctl("undo", "--receipt", "receipt", "--yes")
        node.write(b"k", b"v")
        self.box.ctl("undo", "--receipt", "receipt", "--yes")
        self.assertEqual([each["value"] for each in node.read(b"k")["siblings"]], ["v"])

    def test_strict_keys_that_are_deleted_while_a_node_dies_are_reported_so(self):
        nodes, receipt = self.cluster("--strict", "k", "--history", 1), self.box.folder / "receipt"
        self.box.ctl("import", self.save("keys.tsv", "".join(f"k{number}\tv\n" for number in range(5000))))
        job = self.box.spawn([self.box.programs / "ringctl", "delete", "--prefix", "k", "--yes", "--receipt", receipt],
                             self.box.folder / "out")
        wait_for("it deletes", lambda: receipt.exists() and receipt.stat().st_size > 150_000)
        nodes[1].stop(signal.SIGKILL)
        self.assertEqual(job.wait(WAIT_SECONDS), 0, (self.box.folder / "out").read_text()[-1000:])

    def test_a_receipt_that_could_not_be_undone_is_refused(self):
        for name, options in ("plain", []), ("full", ["--history", 4, "--enable-fault-injection"]):
            node = self.serve(*options, name=name)
            node.write(b"k", b"v")
            if options:
                node.api("faults", "POST", {"disk": {"full": True}})
                self.assertIn("disk", node.call("PUT", "/api/v1/kv/other", b"v").json["message"])
            self.assertIn("could not be undone", self.said(6, "delete", "--prefix", "k", "--receipt", "receipt", "--yes"))
            self.assertEqual(self.box.ctl("get", "k"), "v")

    def test_a_receipt_serves_several_deletes_and_is_no_file_to_import(self):
        node = self.serve("--history", 4)
        node.write(b"k", b"v")
        for _ in range(2):
            self.box.ctl("delete", "--prefix", "k", "--yes", "--receipt", "receipt.jsonl")
            self.assertIn("1 of 1 key", self.box.ctl("undo", "--receipt", "receipt.jsonl", "--yes"))
        self.assertIn("undo --receipt", self.said(2, "import", "receipt.jsonl"))
        self.said(2, "delete", "--prefix", "k", "--yes", "--receipt", "-")
        self.assertEqual(node.call("DELETE", "/api/v1/kv/k", {"context": "old"}).status, 400)
        self.assertEqual(self.box.ctl("get", "k"), "v")

    def test_the_latest_sibling_stays_the_latest(self):
        nodes = self.cluster()
        for key, writers in (b"a", nodes), (b"b", nodes[::-1]):
            for number, node in enumerate(writers):
                node.write(key, b"%d" % number)
                written = max(each["written_ms"] for each in node.read(key)["siblings"])
                wait_for("the clock has moved", lambda: time.time() * 1000 > written + 1)
        lines = map(json.loads, self.box.ctl("export", "-").splitlines())
        self.assertEqual([[each["value"] for each in line["values"]] for line in lines], 2 * [["2", "1", "0"]])

    def test_concurrent_deletes_are_no_conflict(self):
        node = self.serve()
        node.write(b"k", b"v")
        context = node.read(b"k")["context"]
        for _ in range(2):
            node.call("DELETE", "/api/v1/kv/k", headers={"X-Ring-Context": context})
        self.assertEqual(node.api("conflicts")["conflicts"], [])

    def test_the_dry_run_of_an_undo_needs_no_node(self):
        node = self.serve("--history", 4)
        node.write(b"k", b"v")
        self.box.ctl("delete", "--prefix", "k", "--yes", "--receipt", "receipt")
        node.stop(signal.SIGKILL)
        self.assertIn("Only the receipt", self.said(0, "undo", "--receipt", "receipt", "--dry-run"))

    def test_busy_keys_are_replaced(self):
        node = self.cluster("--strict", "strict/")[0]
        keys = ["visits", "strict%2Fvisits"]
        for key in keys:
            node.api(f"counter/{key}", "POST")
        self.box.ctl("export", "keys.jsonl")
        is_over = []

        def count(key):
            while not is_over:
                node.call("POST", f"/api/v1/counter/{key}")

        with ThreadPoolExecutor(8) as threads:
            for key in 4 * keys:
                threads.submit(count, key)
            try:
                for _ in range(10):
                    self.said(0, "import", "keys.jsonl")
            finally:
                is_over.append(True)


if __name__ == "__main__":
    unittest.main()
