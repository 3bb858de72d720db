# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples of both languages, side by side on a cluster in which a node is killed."""

import fcntl
import json
import signal
import sys
import unittest
from pathlib import Path

from usage import ROOT, WAIT_SECONDS, Usage, settle, wait_for

LANGUAGES = "py", "mjs"


def example(name, language):
    return ROOT / f"resources/examples/{name}.{language}"


class Examples(Usage):
    def setUp(self):
        super().setUp()
        self.box.environment["PYTHONDONTWRITEBYTECODE"] = "1"

    def start_both(self, name, *arguments):
        return [self.box.spawn([example(name, language), *arguments], self.box.folder / language) for language in LANGUAGES]

    def lines(self, name):
        return (self.box.folder / name).read_text().split("\n")[:-1]

    def check_clients(self, *names):
        self.box.environment["PYTHONPATH"] = str(ROOT / "resources/examples")
        runs = [self.box.spawn([program, Path(__file__).resolve().with_name(f"client_checks.{language}"), *names],
                               self.box.folder / language) for program, language in zip([sys.executable, "node"], LANGUAGES)]
        self.assertEqual([run.wait(180) for run in runs], [0, 0], "\n".join(self.lines("py") + self.lines("mjs")))

    def index(self, nodes, *prefixes):
        for prefix in prefixes:
            wait_for("the index is accepted", lambda: nodes[0].api(f"indexes?prefix={prefix}", "PUT"))
        wait_for("the indexes are complete", lambda: all(
            [each["complete"] for each in node.api("indexes")["indexes"]] == [True] * len(prefixes) for node in nodes))

    def write_and_follow(self, node, count, wanted):
        """Adds new keys to `wanted`. Both followers must then have printed each wanted key once."""
        def keys(language):
            return sorted(line["key"] for line in map(json.loads, self.lines(language)) if "key" in line)

        for _ in range(count):
            wanted.append(f"a {len(wanted):03}")
            node.write(wanted[-1].encode(), b"\xff")
        wait_for("both have all", lambda: all(set(keys(language)) >= set(wanted) for language in LANGUAGES))
        self.assertEqual(list(map(keys, LANGUAGES)), [wanted, wanted])

    def hold_lock(self, language, key, ttl_s):
        """The command and its child ignore SIGTERM, and lock the file `key` for as long as one of them lives."""
        work = f"trap '' TERM; flock {key} sh -c 'echo works; while [ -e {key} ]; do sleep 0.2; done'; true"
        log = self.box.folder / f"{key}.log"
        holder = self.box.spawn([example("lock", language), "--ttl", ttl_s, key, "--", "sh", "-c", work], log)
        self.await_text(log, "works")
        return holder

    def await_end_of_command(self, key):
        with (self.box.folder / key).open() as file:
            wait_for(f"the command under {key} has ended", lambda: fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB) is None)

    def test_carts_fail_over_with_tls(self):
        self.box.use_tls()
        nodes = self.cluster()
        nodes[0].api("users/ann", "PUT", {"role": "writer"})
        token = nodes[0].api("tokens", "POST", {"user": "ann", "ttl_s": 900})["token"]
        wait_for("all know the token", lambda: all(n.api("whoami", headers={"Authorization": f"Bearer {token}"}) for n in nodes))

        def cart(language, *words):
            return self.said(0, "cart/a b+?", *words, program=example("merge_cart", language), RINGCTL_TOKEN=token).strip()

        self.assertEqual(cart("py", "--add", "milk", "--add", "bread"), "bread, milk")
        nodes[0].stop(signal.SIGKILL)
        self.assertEqual(cart("mjs", "--remove", "milk", "--add", "tea"), "bread, tea")
        for language, item, wanted in ("mjs", "jam", "bread, jam, tea"), ("py", "oil", "bread, jam, oil, tea"):
            self.assertEqual(cart(language, "--add", item), wanted)
            self.assertEqual(len(nodes[2].read(b"cart/a b+?")["siblings"]), 1)

    def test_carts_on_a_strict_key_lose_no_addition_and_keep_their_expiry(self):
        nodes = self.cluster("--strict", "")
        self.said(0, "set", "add", "cart", "milk", "--ttl", "1h")
        shoppers = [self.box.spawn([example("merge_cart", language), "cart", "--add", f"{language}{number}"],
                                   self.box.folder / language) for number in range(4) for language in LANGUAGES]
        self.assertEqual([shopper.wait(WAIT_SECONDS) for shopper in shoppers], [0] * 8)
        cart, = nodes[0].read(b"cart")["siblings"]
        self.assertEqual(len(json.loads(cart["value"])), 9)
        self.assertAlmostEqual(cart["ttl_s"], 3600, delta=300)

    def test_updates_merge_and_no_increment_is_repeated(self):
        self.serve("--strict", "s/", "--durability", "relaxed")
        self.check_clients("own_merges", "merging_values", "lost_answers")

    def test_counters_give_each_number_once(self):
        nodes = self.cluster("--strict", "")
        counters = self.start_both("counter", "n", "--times", 500)
        wait_for("both count", lambda: all(map(self.lines, LANGUAGES)))
        nodes[0].stop(signal.SIGKILL)
        self.assertEqual([counter.wait(WAIT_SECONDS) for counter in counters], [0, 0])
        self.assertEqual(sorted(map(int, self.lines("py") + self.lines("mjs"))), list(range(1, 1001)))

    def test_locks_take_turns_with_rising_tokens(self):
        nodes = self.cluster("--strict", "lock")
        work = "echo $FENCING_TOKEN >> held; while [ -e wait ]; do sleep 0.05; done; echo $FENCING_TOKEN >> held"
        gate = self.save("wait", "")
        holders = [each for _ in range(3) for each in self.start_both("lock", "lock", "--", "sh", "-c", work)]
        wait_for("one holds the lock", lambda: self.lines("held"))
        nodes[0].stop(signal.SIGKILL)
        gate.unlink()
        self.assertEqual([holder.wait(WAIT_SECONDS) for holder in holders], [0] * 6)
        tokens = list(map(int, self.lines("held")))
        self.assertEqual((tokens, len(set(tokens))), (sorted(tokens), 6))
        for program in (example("lock", language) for language in LANGUAGES):
            self.assertIn("not strict", self.said(1, "other", "true", program=program))
            lose = self.box.programs / "ringctl", "delete", "lock"
            self.assertIn("lease has ended", self.said(1, "--ttl", 900, "lock", *lose, program=program))
            self.said(1, "lock", "./no-such-command", program=program)
            self.assertEqual(nodes[1].read(b"lock")["version"], 0)
            self.said(7, "lock", "--", "sh", "-c", "exit 7", program=program)

    def test_locks_are_renewed_and_their_commands_end_with_them(self):
        node = self.serve("--strict", "", "--durability", "relaxed")
        holders = {f"{fate}-{language}": self.hold_lock(language, f"{fate}-{language}", ttl_s=18)
                   for fate in ("killed", "taken", "cut-off") for language in LANGUAGES}
        for language in LANGUAGES:
            holders.pop(f"killed-{language}").kill()
            node.write(f"taken-{language}".encode(), b"another")
        first = {key: node.read(key)["siblings"][0] for key in (b"cut-off-py", b"cut-off-mjs")}
        wait_for("the first lease is used up", lambda: all(
            node.read(key)["siblings"][0]["written_ms"] > lease["expires_ms"] - 1000 for key, lease in first.items()))
        for language in LANGUAGES:
            self.await_end_of_command(f"killed-{language}")
            self.await_end_of_command(f"taken-{language}")
            self.assertEqual(node.read(f"taken-{language}".encode())["siblings"][0]["value"], "another")
            self.assertIsNone(holders[f"cut-off-{language}"].poll())
        node.process.send_signal(signal.SIGSTOP)
        for key, holder in holders.items():
            self.await_end_of_command(key)
            self.assertEqual(holder.wait(WAIT_SECONDS), 1)
            self.assertIn("the command was stopped", self.lines(f"{key}.log")[-1])

    def test_followers_find_all_members_and_print_each_write_once(self):
        nodes = self.cluster("--change-log", "8M", "--durability", "relaxed", size=4)
        self.box.environment["RINGCTL_URL"] = nodes[0].url
        self.start_both("follow", "--since", "oldest", "--prefix", "a ")
        wanted = []
        nodes[1].write(b"other", b"v")
        self.write_and_follow(nodes[1], 300, wanted)
        nodes[0].stop(signal.SIGKILL)
        self.write_and_follow(nodes[1], 40, wanted)

    def test_followers_read_a_member_that_joins_and_restarts(self):
        first = self.serve("--change-log", "8M")
        self.start_both("follow", "--since", "oldest")
        second = self.node_with_redis("n2", "--replicas", 1, "--change-log", "8M")
        wanted = []
        for stage in "alone", "joined", "restarted":
            if stage == "restarted":
                second.stop(signal.SIGKILL)
            if stage != "alone":
                second.start([first])
                settle([first, second])
            self.write_and_follow(first, 20, wanted)

    def test_ranges_and_batches_with_a_dead_node(self):
        nodes = self.cluster("--durability", "relaxed")
        self.index(nodes, "py/", "mjs/")
        nodes[0].stop(signal.SIGKILL)
        for number in range(11):
            nodes[1].write(b"large%d" % number, b"x" * 1_000_000)
        self.check_clients("batches", "ranges")

    def test_watches_need_only_a_grant_survive_idle_polls_and_report_a_gap(self):
        self.box.use_tls()
        node = self.serve("--change-log", "1M", "--durability", "relaxed")
        node.api("users/ann", "PUT", {"role": "none"})
        for language in LANGUAGES:
            node.api(f"users/ann/grants/{language}", "PUT", {"role": "writer"})
            node.write(f"{language}/before".encode(), b"v")
        self.box.environment["RINGCTL_TOKEN"] = node.api("tokens", "POST", {"user": "ann", "ttl_s": 900})["token"]
        self.check_clients("write_filter", "idle_watch")
        self.check_clients("slow_reader")

    def test_chats_go_from_history_to_live_without_gap_or_repeat(self):
        nodes = self.cluster("--change-log", "8M", "--durability", "relaxed")
        for language in LANGUAGES:
            self.assertRegex(self.said(1, "tea", "hi", program=example("chat", language)), "^The chat .* index add chat/$")
        self.index(nodes, "chat/")
        said = []

        def say():
            said.append(str(len(said)))
            nodes[1].write(b"chat/tea/%012d/id" % len(said), said[-1].encode())

        for _ in range(30):
            say()
        nodes[0].stop(signal.SIGKILL)
        self.start_both("chat", "tea")
        wait_for("both show the history", lambda: all(self.lines(language) == said[10:] for language in LANGUAGES))
        late = [f"late-{language}" for language in LANGUAGES]
        for language, name in zip(LANGUAGES, late):
            self.box.spawn([example("chat", language), "tea"], self.box.folder / name)
        while not all(map(self.lines, late)):
            self.assertLess(len(said), 100_000)
            say()
        nodes[0].start(nodes)
        settle(nodes)
        for language in LANGUAGES:
            self.said(0, "teapot", "elsewhere", program=example("chat", language))
            self.said(0, "tea", f"é\n{language}", program=example("chat", language))
            said.append(f"é {language}")
        newest = nodes[1].api("range?prefix=chat/tea/&reverse=true&limit=2")["items"]
        self.assertEqual([item["siblings"][0]["value"] for item in newest], ["é\nmjs", "é\npy"])
        for name in *LANGUAGES, *late:
            wanted = said[int(self.lines(name)[0]):]
            wait_for(f"{name} has all", lambda: set(self.lines(name)) >= set(wanted))
            self.assertCountEqual(self.lines(name), wanted)


if __name__ == "__main__":
    unittest.main()
