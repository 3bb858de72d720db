# SPDX-License-Identifier: GPL-3.0-or-later
"""After one to three mishaps, the remedies of "ringctl health" lead back to a healthy cluster with a backup.

The operator knows only "ringctl health --json", the names of the servers, and spare ones, and does what the first finding
says. RINGMASTER_MISHAPS chooses the days: "pairs", "triples", or such as "dead+moved,lost+expired:7", where 7 is a seed.
RINGMASTER_DAYS_AT_ONCE runs several together.

On a day with "layout", the cluster then lives through mishaps that are generated from the files and ports of one server.
RINGMASTER_LAYOUT chooses them: a number, "all", or a regular expression such as "tls/.* then reboot".

An application writes and reads all the time, and each answer of "ringctl health" must agree with what the application gets.
"""

import contextlib
import itertools
import json
import os
import random
import re
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from mishaps import DESTROYING, MISHAPS, OF_ONE_SERVER, SERVERS, PortMishap, Shop
from on_servers import WAIT_SECONDS, Application, Host, HostSet, obstacle

MOST_STEPS = 6
REPLICAS = 3
SAMPLE = "expired+lost+dead,interrupted+damaged+moved+layout"
LAYOUT = os.environ.get("RINGMASTER_LAYOUT", "3")
SEED = os.environ.get("RINGMASTER_SEED", "1")
OPTIONAL = {"none", "set_alerts", "save_authority"}
ALL_WRITABLE = re.compile("All is well|Every key can be read and written")


def can_happen(mishaps):
    return all(mishaps.count(mishap) == 1 or mishap in OF_ONE_SERVER for mishap in mishaps)


def days_of(choice):
    if choice not in ("pairs", "triples"):
        return [choice]
    days = ["+".join(each) for each in itertools.combinations_with_replacement(MISHAPS, 2 if choice == "pairs" else 3)
            if can_happen(each)]
    return days if choice == "pairs" else random.Random(1).sample(days, 50)


class BadDay:
    def __init__(self, day, hosts, home, application):
        self.began, self.log = time.monotonic(), []
        self.mishaps = sorted((each for each in day.partition(":")[0].split("+") if each != "layout"), key=MISHAPS.index)
        self.chance = random.Random(day.replace("+layout", ""))
        self.application = application
        self.token = None
        self.closed = None  # a PortMishap
        self.shop = Shop(hosts, home, self.chance, self.say)
        self.steps = []
        self.was_warned_of_loss = False

    def say(self, line):
        self.log.append(f"[{time.monotonic() - self.began:3.0f} s] {line}")

    def happen(self):
        """Two mishaps of one kind hit two servers. Others may hit the same one."""
        nodes_per_server = self.chance.choice([1, 2]) if self.mishaps else 1
        self.shop.create(nodes_per_server)
        self.shop.ringctl("user", "add", "shop", "--role", "writer", "--no-password")
        self.token = self.shop.ringctl("token", "create", "shop").strip()
        self.application.call("pace", 0.2)
        self.tell_application()
        self.say(f"{nodes_per_server} on each server")
        for mishap, same in itertools.groupby(self.mishaps):
            for server in self.chance.sample(SERVERS + self.shop.newcomers, len(list(same))):
                self.say(f"{mishap} {server if mishap in OF_ONE_SERVER else ''}")
                getattr(self.shop, mishap)(server)

    def tell_application(self):
        """An operator passes new addresses and a new authority on."""
        record = json.loads((self.shop.folder / "cluster.json").read_text())
        urls = [f"https://{node['address']}:{node['http_port']}" for node in record["nodes"] if node["phase"] == "member"]
        self.application.call("use", urls, (self.shop.folder / "pki/ca.crt").read_text(), self.token)

    def findings(self):
        failing_before = self.application.call("failing_seconds")
        done = self.shop.run("health", "--json", "--dir", self.shop.folder)
        health = json.loads(done.stdout)
        assert "findings" in health, done.stdout + done.stderr
        failing = min(failing_before, self.application.call("failing_seconds"))
        assert failing < 60 or done.returncode != 0, f"the application has failed for {failing:.0f} s, but: {health}"
        if ALL_WRITABLE.search(done.stdout):
            try:
                self.application.call("write_now")
            except ConnectionError as error:
                raise AssertionError(f"a write fails with {error}, but: {health}") from None
        return health["findings"]

    def first_finding(self):
        """Returns None if nothing is left to do. Waits while a finding has no command, or changes."""
        deadline, before = time.monotonic() + 2 * WAIT_SECONDS, "nothing"
        while True:
            findings = self.findings()
            first = next((each for each in findings
                          if each["severity"] != "notice" or each["remedy"]["action"] not in OPTIONAL), None)
            seen = first and (first["code"], first["subjects"])
            if seen != before:
                self.say("health: " + "; ".join(f"{each['title']} ({each['code']})" for each in findings))
            elif first and "command" in first["remedy"] or not first and (not self.closed or self.closed.is_for_peers()):
                return first
            elif first and self.closed and re.search("port|network|firewall|ssh", first["remedy"]["advice"]):
                return first
            assert time.monotonic() < deadline, f"nothing to do about {first}"
            before = seen
            time.sleep(1)

    def open_ports(self):
        self.shop.open_ports()
        self.closed = None

    def follow(self, remedy):
        if "command" not in remedy:
            self.open_ports()
            return self.steps.append("open the port")
        self.was_warned_of_loss |= remedy["loses_data"]
        spares = ",".join(self.shop.take_spare() for _ in range(remedy["spares"]))
        for server in SERVERS if "SERVER" in remedy["command"] else [None]:
            words = [{"SPARE": spares, "SERVER": server}.get(word, word) for word in remedy["command"]]
            done = self.shop.run(*words, "--yes")
            self.say(f"ringctl {' '.join(words[:-2])} -> {done.returncode} {done.stderr.strip()[-1500:] * bool(done.returncode)}")
            if done.returncode == 0:
                break
        self.steps.append(remedy["action"])
        if (self.shop.folder / "cluster.json").exists():
            self.tell_application()

    def mend(self):
        while finding := self.first_finding():
            assert len(self.steps) < MOST_STEPS, f"{finding['title']}, after {self.steps}"
            self.follow(finding["remedy"])

    def survive_combination(self):
        self.happen()
        self.mend()
        assert self.steps or set(self.mishaps) <= {"stale", "interrupted"}, "the mishaps have done no harm"
        self.check()

    def check(self):
        shop = self.shop
        status = json.loads(shop.ringctl("cluster", "status", "--json"))
        assert status["backup"]["last"]["verified"] and status["backup"]["when"] and not status["unfinished"], status
        with_timer = {server for server in {node["server"] for node in status["nodes"]}
                      if shop.as_op(server, "ls .config/systemd/user/timers.target.wants 2>/dev/null || true")}
        assert with_timer == set(status["backup"]["servers"]), f"{with_timer} have a timer: {status['backup']}"
        shop.ringctl("export", shop.home / "left.jsonl", "--overwrite")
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

    def victim(self):
        """The server that makes the backups has the most files. Returns it with its first node."""
        status = json.loads(self.shop.ringctl("cluster", "status", "--json"))
        server = status["backup"]["servers"][0]
        return server, next(node["name"] for node in status["nodes"] if node["server"] == server)

    def survive(self, mishap):
        shop, (server, node) = self.shop, self.victim()
        self.steps, self.log = [], []
        self.say(f"{mishap}, on {server}")
        stores = shop.stores(server, node)
        if isinstance(mishap, PortMishap):
            shop.close([server] if mishap.where == "one server" else shop.installed(), mishap)
            self.closed = mishap
            if mishap.is_for_peers():
                shop.restart(server, node)
        elif not shop.harm(server, node, mishap):
            return "it is gone"
        self.mend()
        if self.closed:
            self.open_ports()
        if isinstance(mishap, PortMishap) or mishap.spares_store():
            assert shop.stores(server, node) == stores, f"a sound store was set aside by {self.steps}"
        if not isinstance(mishap, PortMishap) and mishap.must_be_undone() and "reinstall" not in self.steps:
            is_back = '[ -r "$path" ] && [ -s "$path" ] || [ -L "$path" ] || exit 0; echo back'
            assert shop.on_path(server, node, mishap, is_back) or mishap.path.endswith(".reserve"), "health is content without it"
        return ", ".join(self.steps) or "no step"

    def survive_layout(self, tried):
        """tried: the mishaps that need not happen again. It grows."""
        self.shop.chance = random.Random(None if SEED == "random" else SEED)
        mishaps = self.shop.layout(*self.victim())
        print(f"{len(mishaps)} mishaps are generated", flush=True)
        if LAYOUT.isdigit():
            mishaps = mishaps[:int(LAYOUT)]
        self.application.call("take_errors")
        lost_before = self.application.call("lost")
        assert self.was_warned_of_loss or not lost_before, lost_before
        for mishap in mishaps:
            if mishap not in tried and (LAYOUT.isdigit() or LAYOUT == "all" or re.search(LAYOUT, str(mishap))):
                tried.append(mishap)
                began = time.monotonic()
                print(f"ok {mishap}: {self.survive(mishap)} ({time.monotonic() - began:.0f} s)", flush=True)
        assert self.application.call("lost") == lost_before, "acknowledged writes are lost"
        self.shop.ringctl("cluster", "schedule", "--now", "--yes")
        self.check()

    def print_logs(self):
        for name in self.shop.hosts.hosts:
            try:
                self.say(self.shop.as_op(name, "find . -name node.log -exec tail -v -n 6 {} + | cut -c 1-400"))
            except Exception:
                continue  # it is off


def ends_well(number, day, tried):
    """Prints the day's log if it does not."""
    spares = [f"spare{each}" for each in range(1, 8)]
    with tempfile.TemporaryDirectory() as home, HostSet(f"way-{os.getpid()}-{number}") as hosts:
        hosts.up([Host(name, init="systemd") for name in SERVERS + spares], direct=True, off=["bastion", *spares])
        with open(hosts.ssh_config, "a") as config:
            config.write("    KexAlgorithms curve25519-sha256\n")  # the default costs most of a login's processor time
        with contextlib.closing(Application(hosts)) as application:
            bad_day = BadDay(day, hosts, Path(home), application)
            try:
                bad_day.survive_combination()
                print(f"ok {day}: {', '.join(bad_day.steps) or 'no step'} ({time.monotonic() - bad_day.began:.0f} s)", flush=True)
                if "layout" in day:
                    bad_day.survive_layout(tried)
            except Exception as error:
                bad_day.say(repr(error))
                bad_day.print_logs()
                print(f"FAILED {day}", *bad_day.log, sep="\n    ", flush=True)
                return False
    return True


def live_through(numbered_day):
    """Returns what has not ended well. After a generated mishap has not, the others get a new cluster."""
    number, day = numbered_day
    tried, failed, count = [], [], 0
    while not ends_well(number, day, tried):
        if len(tried) == count:
            return failed + [day]
        failed.append(str(tried[-1]))
        day, count = "layout", len(tried)
    return failed


@unittest.skipIf(obstacle(), obstacle())
class WayBack(unittest.TestCase):
    def test_the_first_finding_leads_back(self):
        choices = os.environ.get("RINGMASTER_MISHAPS", SAMPLE).split(",")
        days = [day for choice in choices for day in days_of(choice)]
        with ThreadPoolExecutor(int(os.environ.get("RINGMASTER_DAYS_AT_ONCE", "1"))) as pool:
            failed = [each for some in pool.map(live_through, enumerate(days)) for each in some]
        self.assertEqual(failed, [])


if __name__ == "__main__":
    unittest.main()
