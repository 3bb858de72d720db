# SPDX-License-Identifier: GPL-3.0-or-later
"""ringctl range."""

import json
import signal
import unittest

from indexed import Indexed, add_index, answers, numbered


class RangeCommand(Indexed):
    def test_bounds_limits_and_cursors_span_pages(self) -> None:
        add_index([self.serve()], "")
        keys = numbered("k/", 2100)
        self.load(["a", *keys, "z"])
        for options, expected in [([], ["a", *keys, "z"]), (["k/"], keys), (["none"], []),
                                  (["k/", "--reverse", "--limit", "1001"], keys[::-1][:1001]),
                                  (["--start", keys[5], "--end", keys[8]], keys[5:8]),
                                  (["k/", "--end", keys[2], "--reverse"], [keys[1], keys[0]])]:
            with self.subTest(options):
                self.assertEqual(self.lines("range", *options), [f"{key}\tv" for key in expected])
                self.assertEqual(self.lines("range", *options, "--keys-only"), expected)
                self.assertEqual(self.lines("range", *options, "--count"), [str(len(expected))])

        *first, end = map(json.loads, self.lines("range", "k/", "--limit", 1500, "--keys-only", "--json"))
        self.assertEqual(first, [{"key": key} for key in keys[:1500]])
        self.assertIn(f"--cursor {end['next_cursor']}\n", self.said(0, "range", "k/", "--limit", 1500))
        rest = ["range", "k/", "--cursor", end["next_cursor"]]
        self.assertEqual(self.lines(*rest, "--keys-only"), keys[1500:])
        self.assertEqual(self.lines(*rest, "--count", "--json"), ['{"count":600}'])

    def test_keys_takes_the_same_bounds_with_and_without_an_index(self) -> None:
        node = self.serve()
        keys = numbered("k/", 30)
        self.load(["a", *keys, "z"])
        for has_index in False, True:
            if has_index:
                add_index([node], "")
            for options, expected in [(["--start", keys[5], "--end", keys[8]], keys[5:8]),
                                      (["--start", keys[28], "--end", ""], [*keys[28:], "z"]),
                                      (["--prefix", "k/", "--end", keys[2]], keys[:2]),
                                      (["--start", keys[10], "--match", "*9"], [keys[19], keys[29]]),
                                      (["--start", keys[8], "--end", keys[8]], [])]:
                with self.subTest(options, has_index=has_index):
                    self.assertEqual(sorted(self.lines("keys", *options)), expected)
                    self.assertEqual(self.lines("keys", "--sort", *options), expected)
                    self.assertEqual(self.lines("keys", "--sort", "--limit", 1, *options), expected[:1])
        self.assertIn("--end lies before --start", self.said(2, "keys", "--start", "b", "--end", "a"))

    def test_text_is_safe_and_json_is_that_of_get(self) -> None:
        node = self.serve()
        add_index([node], "")
        for key, value in (b"a\tb", b"\x1b[2J\n"), (b"two", b"1"), (b"two", b"2"), (b"\xfe\x00", b"\xff\x01"):
            node.write(key, value)
        one, other = (sibling["value"] for sibling in node.read(b"two")["siblings"])
        binary = "/gA= (base64 of 2 bytes, not UTF-8)\t/wE= (base64 of 2 bytes, not UTF-8)"
        self.assertEqual(self.lines("range"),
                         ["a\\tb\t\\x1b[2J\\n", f"two\t{one}\t(sibling 1 of 2)", f"two\t{other}\t(sibling 2 of 2)", binary])
        self.assertEqual(self.lines("range", "--key-base64", "--start", "/g=="), [binary])
        for named in ["two"], ["/gA=", "--key-base64"]:
            item, read = (json.loads(self.box.ctl(command, *named, "--json")) for command in ("range", "get"))
            del read["quorum"], read["took_ms"]
            self.assertEqual(item, read)

    def test_each_mistake_has_its_message_and_exit_code(self) -> None:
        nodes = self.cluster()
        add_index(nodes, "k/")
        nodes[0].write(b"k/1", b"v", query="?w=3")
        nodes[2].stop(signal.SIGKILL)
        for code, text, line in [(6, "ringctl index add 'other/'", "other/"), (2, "--limit", "k/ --limit 0"),
                                 (2, "--end lies before --start", "k/ --start b --end a"), (2, "--cursor", "k/ --cursor x"),
                                 (2, "not base64", "k! --key-base64"), (2, "--quorum", "k/ --quorum 4"),
                                 (4, "n3", "k/ --quorum 3"), (2, "no wildcards", "k/*"), (2, "no list", "k/,l/"),
                                 (0, "k/1\tv", "k/")]:
            with self.subTest(line):
                self.assertIn(text, self.said(code, "range", *line.split()))

    def test_a_closed_pipe_ends_the_range_and_a_failure_says_where_to_continue(self) -> None:
        node = self.serve()
        add_index([node], "")
        keys = numbered("k/", 1100)
        self.load(keys, "v" * 2000)

        reader, _ = self.begin("range")
        assert reader.stdout and reader.stderr
        reader.stdout.close()
        self.assertEqual((reader.stderr.read(), reader.wait(), answers(node, "range")), (b"", 1, 1))

        reader, first = self.begin("range")
        node.api("indexes?prefix=", "DELETE")
        more, error = reader.communicate()
        self.assertEqual(reader.returncode, 6, error)
        add_index([node], "")
        rest = self.lines("range", "--keys-only", "--cursor", error.split()[-1].decode())
        self.assertEqual((first + more).decode().split()[::2] + rest, keys)


if __name__ == "__main__":
    unittest.main()
