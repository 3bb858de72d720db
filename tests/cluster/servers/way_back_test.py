# SPDX-License-Identifier: GPL-3.0-or-later
"""After one to three mishaps, the remedies of "ringctl health" lead back to a healthy cluster with a backup.

The operator knows only "ringctl health --json", the names of the servers, and spare ones, and does what the first finding
says. RINGMASTER_MISHAPS chooses the days: "pairs", "triples", or such as "dead+moved,lost+expired:7", where 7 is a seed.
RINGMASTER_DAYS_AT_ONCE runs several together.
"""

import itertools
import json
import os
import random
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from mishaps import DESTROYING, MISHAPS, OF_ONE_SERVER, SERVERS, Shop
from on_servers import WAIT_SECONDS, Host, HostSet, obstacle

MOST_STEPS = 6
REPLICAS = 3
SAMPLE = "expired+lost+dead,interrupted+damaged+moved"


def can_happen(mishaps):
    return all(mishaps.count(mishap) == 1 or mishap in OF_ONE_SERVER for mishap in mishaps)


def days_of(choice):
    if choice not in ("pairs", "triples"):
        return [choice]
    days = ["+".join(each) for each in itertools.combinations_with_replacement(MISHAPS, 2 if choice == "pairs" else 3)
            if can_happen(each)]
    return days if choice == "pairs" else random.Random(1).sample(days, 50)


class BadDay:
    def __init__(self, day, hosts, home):
        self.began, self.log = time.monotonic(), []
        self.mishaps = sorted(day.partition(":")[0].split("+"), key=MISHAPS.index)
        self.chance = random.Random(day)
        self.shop = Shop(hosts, home, self.chance, self.say)
        self.steps = []
        self.was_warned_of_loss = False

    def say(self, line):
        self.log.append(f"[{time.monotonic() - self.began:3.0f} s] {line}")

    def happen(self):
        """Two mishaps of one kind hit two servers. Others may hit the same one."""
        nodes_per_server = self.chance.choice([1, 2])
        self.shop.create(nodes_per_server)
        self.say(f"{nodes_per_server} on each server")
        for mishap, same in itertools.groupby(self.mishaps):
            for server in self.chance.sample(SERVERS + self.shop.newcomers, len(list(same))):
                self.say(f"{mishap} {server if mishap in OF_ONE_SERVER else ''}")
                getattr(self.shop, mishap)(server)

    def first_finding(self):
        """Returns None if nothing is left to do. Waits while a finding has no command, or changes."""
        deadline, before = time.monotonic() + 2 * WAIT_SECONDS, "nothing"
        while True:
            done = self.shop.run("health", "--json", "--dir", self.shop.folder)
            findings = json.loads(done.stdout).get("findings")
            assert findings is not None, done.stdout + done.stderr
            first = next((each for each in findings if each["severity"] != "notice" or each["remedy"]["action"] != "none"), None)
            seen = first and (first["code"], first["subjects"])
            if seen != before:
                self.say("health: " + "; ".join(f"{each['title']} ({each['code']})" for each in findings))
            elif first is None or "command" in first["remedy"]:
                return first
            assert time.monotonic() < deadline, f"nothing to do about {first}"
            before = seen
            time.sleep(2)

    def follow(self, remedy):
        self.was_warned_of_loss |= remedy["loses_data"]
        spares = ",".join(self.shop.take_spare() for _ in range(remedy["spares"]))
        for server in SERVERS if "SERVER" in remedy["command"] else [None]:
            words = [{"SPARE": spares, "SERVER": server}.get(word, word) for word in remedy["command"]]
            done = self.shop.run(*words, "--yes")
            self.say(f"ringctl {' '.join(words[:-2])} -> {done.returncode} {done.stderr.strip()[-1500:] * bool(done.returncode)}")
            if done.returncode == 0:
                break
        self.steps.append(remedy["action"])

    def mend(self):
        while finding := self.first_finding():
            assert len(self.steps) < MOST_STEPS, f"{finding['title']}, after {self.steps}"
            self.follow(finding["remedy"])

    def check(self):
        shop = self.shop
        assert self.steps or set(self.mishaps) <= {"stale", "interrupted"}, "the mishaps have done no harm"
        status = json.loads(shop.ringctl("cluster", "status", "--json"))
        assert status["backup"]["last"]["verified"] and status["backup"]["when"] and not status["unfinished"], status
        with_timer = {server for server in {node["server"] for node in status["nodes"]}
                      if shop.as_op(server, "ls .config/systemd/user/timers.target.wants 2>/dev/null || true")}
        assert with_timer == set(status["backup"]["servers"]), f"{with_timer} have a timer: {status['backup']}"
        shop.ringctl("export", shop.home / "left.jsonl")
        left = {row["key"]: row.get("value") for row in map(json.loads, (shop.home / "left.jsonl").read_text().splitlines())
                if "key" in row}
        lost = [key for key, value in shop.acknowledged.items() if left.get(key) != value]
        if self.was_warned_of_loss:
            # A key from before the mishaps was on all its replicas, so even a warning excuses no loss while one is left.
            are_all_gone = sum(mishap in DESTROYING for mishap in self.mishaps) >= REPLICAS
            lost = [key for key in lost if not are_all_gone and not key.startswith("after ")]
        assert not lost, f"{len(lost)} keys are lost, such as {lost[:3]}"
        shop.write("later/")
        shop.ringctl("put", "lock/b", "held")

    def print_logs(self):
        for name in self.shop.hosts.hosts:
            try:
                self.say(self.shop.as_op(name, "find . -name node.log -exec tail -v -n 6 {} + | cut -c 1-400"))
            except Exception:
                continue  # it is off


def live_through(numbered_day):
    """Returns the day if it has not ended well, and prints its log."""
    number, day = numbered_day
    spares = [f"spare{each}" for each in range(1, 8)]
    with tempfile.TemporaryDirectory() as home, HostSet(f"way-{os.getpid()}-{number}") as hosts:
        hosts.up([Host(name, init="systemd") for name in SERVERS + spares], direct=True, off=["bastion", *spares])
        with open(hosts.ssh_config, "a") as config:
            config.write("    KexAlgorithms curve25519-sha256\n")  # the default costs most of a login's processor time
        bad_day = BadDay(day, hosts, Path(home))
        try:
            bad_day.happen()
            bad_day.mend()
            bad_day.check()
        except Exception as error:
            bad_day.say(repr(error))
            bad_day.print_logs()
            print(f"FAILED {day}", *bad_day.log, sep="\n    ", flush=True)
            return day
        print(f"ok {day}: {', '.join(bad_day.steps) or 'no step'} ({time.monotonic() - bad_day.began:.0f} s)", flush=True)
        return None


@unittest.skipIf(obstacle(), obstacle())
class WayBack(unittest.TestCase):
    def test_the_first_finding_leads_back(self):
        choices = os.environ.get("RINGMASTER_MISHAPS", SAMPLE).split(",")
        days = [day for choice in choices for day in days_of(choice)]
        with ThreadPoolExecutor(int(os.environ.get("RINGMASTER_DAYS_AT_ONCE", "1"))) as pool:
            failed = [day for day in pool.map(live_through, enumerate(days)) if day]
        self.assertEqual(failed, [])


if __name__ == "__main__":
    unittest.main()
