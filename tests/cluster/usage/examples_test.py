# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples of both languages, side by side on a cluster in which a node is killed."""

import json
import signal
import unittest

from usage import ROOT, Usage, wait_for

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

    def test_carts_merge_and_fail_over_with_tls(self):
        self.box.use_tls()
        nodes = self.cluster()
        nodes[0].api("users/ann", "PUT", {"role": "writer"})
        token = nodes[0].api("tokens", "POST", {"user": "ann", "ttl_s": 900})["token"]
        wait_for("all know the token", lambda: all(n.api("whoami", headers={"Authorization": f"Bearer {token}"}) for n in nodes))

        def cart(language, *words):
            return self.said(0, "cart/a b+?", *words, program=example("merge_cart", language), RINGCTL_TOKEN=token).strip()

        self.assertEqual(cart("py", "--add", "milk", "--add", "bread"), "bread, milk")
        old = nodes[1].read(b"cart/a b+?")["siblings"][0]["value"]
        nodes[0].stop(signal.SIGKILL)
        self.assertEqual(cart("mjs", "--remove", "milk", "--add", "tea"), "bread, tea")
        for language, item, wanted in ("mjs", "jam", "bread, jam, tea"), ("py", "oil", "bread, jam, oil, tea"):
            nodes[1].write(b"cart/a b+?", old.encode())
            self.assertEqual(cart(language, "--add", item), wanted)
            self.assertEqual(len(nodes[2].read(b"cart/a b+?")["siblings"]), 1)

    def test_carts_on_a_strict_key_lose_no_addition_and_keep_the_facts(self):
        nodes = self.cluster("--strict", "")
        self.said(0, "put", "cart", '{"added": {}, "removed": []}', "--ttl", "1h", "--content-type", "application/json")
        shoppers = [self.box.spawn([example("merge_cart", language), "cart", "--add", f"{language}{number}"],
                                   self.box.folder / language) for number in range(4) for language in LANGUAGES]
        self.assertEqual([shopper.wait(120) for shopper in shoppers], [0] * 8)
        cart, = nodes[0].read(b"cart")["siblings"]
        self.assertEqual((len(json.loads(cart["value"])["added"]), cart["content_type"]), (8, "application/json"))
        self.assertAlmostEqual(cart["ttl_s"], 3600, delta=300)

    def test_counters_give_each_number_once(self):
        nodes = self.cluster("--strict", "")
        counters = self.start_both("counter", "n", "--times", 500)
        wait_for("both count", lambda: all(map(self.lines, LANGUAGES)))
        nodes[0].stop(signal.SIGKILL)
        self.assertEqual([counter.wait(120) for counter in counters], [0, 0])
        self.assertEqual(sorted(map(int, self.lines("py") + self.lines("mjs"))), list(range(1, 1001)))

    def test_locks_take_turns_with_rising_tokens(self):
        nodes = self.cluster("--strict", "lock")
        work = "echo $FENCING_TOKEN >> held; while [ -e wait ]; do sleep 0.05; done; echo $FENCING_TOKEN >> held"
        gate = self.save("wait", "")
        holders = [each for _ in range(3) for each in self.start_both("lock", "lock", "--", "sh", "-c", work)]
        wait_for("one holds the lock", lambda: self.lines("held"))
        nodes[0].stop(signal.SIGKILL)
        gate.unlink()
        self.assertEqual([holder.wait(120) for holder in holders], [0] * 6)
        tokens = list(map(int, self.lines("held")))
        self.assertEqual((tokens, len(set(tokens))), (sorted(tokens), 6))
        for program in (example("lock", language) for language in LANGUAGES):
            self.assertIn("not strict", self.said(1, "other", "true", program=program))
            self.assertIn("lease has ended", self.said(1, "--ttl", 1, "lock", "sleep", 1.2, program=program))

    def test_followers_print_each_write_once(self):
        nodes = self.cluster("--change-log", "8M", size=4)
        self.start_both("follow", "--since", "oldest", "--prefix", "a ")

        def keys(language):
            return sorted(line["key"] for line in map(json.loads, self.lines(language)) if "key" in line)

        wanted = [f"a {number}" for number in range(10, 50)]
        nodes[1].write(b"other", b"v")
        for key in wanted:
            nodes[1].write(key.encode(), b"\xff")
            if key == "a 30":
                wait_for("both follow", lambda: all(map(keys, LANGUAGES)))
                nodes[0].stop(signal.SIGKILL)
                wait_for("the others notice", lambda: all("n1" not in node.reaches() for node in nodes[1:]))
        wait_for("both have all", lambda: all(set(keys(language)) >= set(wanted) for language in LANGUAGES))
        self.assertEqual(list(map(keys, LANGUAGES)), [wanted, wanted])


if __name__ == "__main__":
    unittest.main()
