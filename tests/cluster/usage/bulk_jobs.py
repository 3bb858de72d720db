# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of the jobs on many keys."""

import json
import os
import signal
from concurrent.futures import ThreadPoolExecutor
from itertools import cycle
from pathlib import Path

from usage import Usage, wait_for

MERGING = "application/vnd.ringmaster.%s+json"
KINDS = {
    "plain": {"value": "v"},
    "typed": {"value": "{}", "content_type": "application/json"},
    "expiring": {"value": "v", "ttl_s": 9000},
    "siblings": {"values": [{"value": "a"}, {"value": "b"}]},
    "counter": {"value": "7", "content_type": MERGING % "counter"},
    "set": {"value": '["a","b"]', "content_type": MERGING % "set"},
    "map": {"value": '{"a":"b","n":1}', "content_type": MERGING % "map"},
    "strict/plain": {"value": "v"},
    "strict/map": {"value": '{"a":"b"}', "content_type": MERGING % "map"},
}


def siblings_of(record):
    """Of each sibling: its value, its type, and whether it expires."""
    return sorted((each["value"], each.get("content_type", ""), "ttl_s" in each) for each in record.get("values", [record]))


def contents_of(lines):
    return {record["key"]: siblings_of(record) for record in map(json.loads, lines.splitlines())}


class Job:
    """Works on the keys with its own prefix. They are enough for several rounds of requests."""

    count = 6000
    cancelled = -signal.SIGINT
    finds_keys = leaves_keys = True

    def __init__(self, test, kinds, share):
        self.box, self.node = test.box, test.nodes[0]
        self.name = type(self).__name__.lower()
        self.prefix = self.name + "/"
        self.count = round(self.count * share)
        self.records = {f"{self.prefix}{kind}{number:05}": KINDS[kind] for number, kind in zip(range(self.count), cycle(kinds))}
        self.keys = list(self.records)
        self.filled = {key: siblings_of(record) for key, record in self.records.items()}
        self.before, self.after = (self.filled if has_keys else {} for has_keys in (self.finds_keys, self.leaves_keys))
        if len(kinds) == 1:
            self.file = test.save(self.name + ".tsv", "".join(f"{key}\tv\n" for key in self.keys))
        else:
            self.file = test.save(self.name + ".jsonl",
                                  "".join(json.dumps({"key": key, **self.records[key]}) + "\n" for key in self.keys))
        self.output = self.box.folder / f"{self.name}.out"
        self.prepare()

    def prepare(self):
        self.box.ctl("import", self.file)
        self.first = self.box.ctl("keys", "--prefix", self.prefix, "--limit", 1).strip()

    def delete(self, *options):
        self.box.ctl("delete", "--prefix", self.prefix, "--yes", *options)

    def has_begun(self):
        siblings = self.node.read(self.first.encode(), "" if "strict" in self.first else "?r=1")["siblings"]
        return sum("value" in each for each in siblings) == len(self.after.get(self.first, []))

    def contents(self):
        return contents_of(self.box.ctl("export", "-", "--prefix", self.prefix))

    def result(self):
        return self.contents()

    def is_done(self):
        return self.result() == self.after

    def is_untouched(self):
        return self.contents() == self.before

    def verdict(self, report):
        """How many keys are done, and how many are not."""
        raise NotImplementedError


class Import(Job):
    count = 12_000
    finds_keys = False

    def prepare(self):
        self.first = self.keys[0]
        self.command = ["import", self.file, "--keep-going"]

    def spoil(self):
        with self.file.open("a") as file:
            file.write(f"no tab\n{self.prefix}large\t{'x' * 2_000_000}\n")

    def verdict(self, report):
        return report["records"] - 1 if report.get("dry_run") else report["imported"], report["failed"]


class Export(Job):
    def prepare(self):
        super().prepare()
        self.target = self.box.folder / f"exported{self.file.suffix}"
        self.command = ["export", self.target, "--prefix", self.prefix, "--keep-going"]

    def has_begun(self):
        """The new file has no name yet."""
        files = [os.readlink(link) for link in Path(f"/proc/{self.process.pid}/fd").iterdir()]
        return any(file.startswith(str(self.box.folder)) and file != str(self.output) for file in files)

    def result(self):
        text = self.target.read_text()
        if self.target.suffix == ".jsonl":
            return contents_of(text)
        return {key: siblings_of({"value": value}) for key, value in map(str.split, text.splitlines())}

    def is_untouched(self):
        return not self.target.exists()

    def spoil(self):
        self.node.write(self.keys[1].encode(), b"a sibling, which TSV cannot hold")

    def verdict(self, report):
        return report["exported"], report["failed"]


class Delete(Job):
    cancelled = 1
    leaves_keys = False

    def prepare(self):
        super().prepare()
        self.command = ["delete", "--prefix", self.prefix, "--yes"]

    def spoil(self):
        pass

    def verdict(self, report):
        return report["deleted"], len(report["left"])


class Undo(Job):
    count = 2000
    cancelled = 1
    finds_keys = False

    def prepare(self):
        super().prepare()
        receipt = self.box.folder / "receipt"
        self.delete("--receipt", receipt)
        self.first = json.loads(receipt.read_text().splitlines()[0])["key"]
        self.command = ["undo", "--receipt", receipt, "--yes"]

    def spoil(self):
        self.box.ctl("put", self.keys[1], "written since", "--replace")

    def verdict(self, report):
        return report.get("would_be_back", report["back"]), report["not_back"]


class Resolve(Job):
    count = 500
    cancelled = 6

    def prepare(self):
        self.keys = [key for key in self.keys if "strict" not in key]
        self.before = dict.fromkeys(self.keys, siblings_of({"values": [{"value": "[1]"}, {"value": "[2]"}]}))
        self.after = dict.fromkeys(self.keys, siblings_of({"value": "[1,2]"}))
        for value in "[1]", "[2]":
            self.box.run("ringctl", "import", "-", "--on-conflict", "sibling",
                         stdin="".join(f"{key}\t{value}\n" for key in self.keys)).check_returncode()
        self.first = self.keys[0]
        self.command = ["resolve", "--prefix", self.prefix, "--rule", "union", "--yes"]

    def spoil(self):
        self.node.write(self.keys[1].encode(), b"no JSON")

    def verdict(self, report):
        done = sum(key["state"] in ("decided", "written") for key in report["keys"])
        return done, len(report["keys"]) - done


class Restore(Job):
    cancelled = 1
    finds_keys = False

    def prepare(self):
        super().prepare()
        self.box.ctl("backup", "backup")
        self.delete()
        self.command = ["restore", "backup", "--prefix", self.prefix, "--undelete", "--yes"]

    def spoil(self):
        self.box.ctl("put", self.keys[1], "written since", "--replace")

    def verdict(self, report):
        if "effects" in report:
            return report["effects"]["added"]["count"], report["effects"]["left_changed"]["count"]
        return report["written"], report["newer"]


JOBS = [Restore, Import, Export, Delete, Undo, Resolve]


class Jobs(Usage):
    """All jobs of a test share one cluster."""

    def prepare(self, kinds=("plain",), share=1):
        self.nodes = self.cluster("--history", 4, "--strict", ",".join(f"{job.__name__.lower()}/strict/" for job in JOBS))
        self.jobs = [job(self, kinds, share) for job in JOBS]

    def set_links(self, **fault):
        for node in self.nodes:
            links = [{"peer": other.name, **fault} for other in self.nodes if other is not node and fault]
            node.api("faults", "POST", {"clear": True, "links": links})

    def begin_all(self, then):
        """Slow links keep each job running after its first effect. It then gets the signal."""
        def begin(job):
            job.process = self.box.spawn([self.box.programs / "ringctl", *job.command], job.output)
            wait_for(f"{job.name} has begun", job.has_begun)
            job.process.send_signal(then)

        self.set_links(delay_ms=150)
        with ThreadPoolExecutor(len(self.jobs)) as threads:
            list(threads.map(begin, self.jobs))
