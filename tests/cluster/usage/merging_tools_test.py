# SPDX-License-Identifier: GPL-3.0-or-later
"""Each tool keeps a counter, a set or a map whole, or refuses and names what would be lost."""

import base64
import json
import shutil
import unittest
from typing import Any

from merging_kinds import (BOTH, FIRST, KEYS, LATER, PLAIN, SECOND, SOLE, Kinds, busy, content_type, held, shown, type_of,
                           update, whole)
from usage import Node, wait_for

MARK = b"4352445400000000"


class Copies(Kinds):
    def restore(self, *options: str) -> Any:
        return json.loads(self.box.ctl("restore", "saved", "--yes", "--json", *options))["written"]

    def test_a_restore_changes_a_value_only_on_request(self) -> None:
        own = self.filled()[0]
        self.box.ctl("backup", "saved")
        new = self.serve(name="m1")
        self.assertEqual([self.restore(), self.restore(), held(new)], [len(KEYS), 0, whole()])
        for node in new, own:
            self.box.environment["RINGCTL_URL"] = node.url
            self.assert_takes_updates(node)
            for key in KEYS:
                update(node, key, LATER)
            later = held(node)
            self.assertEqual([self.restore(), self.restore("--undelete"), held(node)], [0, 0, later])
            self.assertEqual([self.restore("--replace"), self.restore("--replace"), held(node)], [len(KEYS), 0, whole()])
            self.assert_takes_updates(node)
            for key in KEYS:
                node.write(key.encode(), None, query="?overwrite=true")
            self.assertEqual(self.restore("--prefix", "unjoined"), 0)
            self.assertEqual([self.restore("--undelete"), self.restore("--undelete"), held(node)], [len(KEYS), 0, whole()])
            self.assert_takes_updates(node)

    def test_a_saved_plain_value_replaces_a_counter_and_keeps_the_first_format(self) -> None:
        node = self.serve()
        node.write(b"a/counter", b"plain")
        self.box.ctl("backup", "saved")
        self.box.ctl("delete", "a/counter")
        update(node, "a/counter", FIRST)
        self.box.ctl("backup", "later")
        for folder, number in ("saved", 1), ("later", 4):
            self.assertIn(f'"format":{number}', (self.box.folder / folder / "000001.manifest").read_text())
        self.assertEqual([self.restore(), self.restore("--replace"), held(node, ["a/counter"])], [0, 1, {"a/counter": [PLAIN]}])

    def test_nothing_counts_twice(self) -> None:
        old = self.serve()
        keys = ["own/counter", "restored/counter"]
        for key in keys:
            update(old, key, FIRST)
        self.box.ctl("backup", "saved")
        old.stop()
        node = self.serve(name="m1")
        update(node, "own/counter", SECOND)
        effects = json.loads(self.box.ctl("restore", "saved", "--dry-run", "--json"))["effects"]
        self.assertEqual(effects["refused"]["first"], [{"key": "own/counter"}])
        self.assertIn("own/counter: The saved counter is not restored", self.said(1, "restore", "saved", "--yes"))
        update(node, "restored/counter", SECOND)
        for number in 1, 2:
            shutil.copytree(old.data, node.data / f"set-aside-{number}")
            self.box.ctl("cluster", "merge", "m1", "--yes")
            self.assertEqual(held(node, keys), whole(keys))
        self.assert_takes_updates(node, keys)

    def test_a_merge_adds_no_increment_to_its_own_copy(self) -> None:
        old = self.serve()
        same, changed = ["same/counter", "same/map"], ["changed/counter", "changed/map"]
        for key in same + changed:
            update(old, key, FIRST)
        self.box.ctl("export", "all.jsonl")
        for key in changed:
            update(old, key, LATER)
            update(old, key, SECOND)
        saved = held(old, changed)
        old.stop()
        node = self.serve("--reap-after", 1, "--reap-quiet", 1, name="m1")
        self.box.ctl("import", "all.jsonl")
        for key in same + changed:
            update(node, key, SECOND)
        shutil.copytree(old.data, node.data / "set-aside-1")
        said = self.said(1, "cluster", "merge", "m1", "--yes")
        self.assertEqual([key for key in same + changed if f"{key}: A number was written whole" in said], changed)
        self.assertEqual(held(node, same + changed), whole(same + changed))
        self.box.ctl("delete", "--prefix", "changed/", "--yes")  # as the message says
        wait_for("the keys are reaped", lambda: node.api("stats")["tombstones"] == 0)
        self.box.ctl("cluster", "merge", "m1", "--yes")
        self.assertEqual(held(node, same + changed), whole(same) | saved)
        self.assert_takes_updates(node, same + changed)

    def test_a_merge_after_a_restore_adds_only_what_no_import_has_brought(self) -> None:
        old = self.serve()
        keys = restored, same, changed, reset = [f"{name}/counter" for name in ("restored", "same", "changed", "reset")]
        for key in keys:
            update(old, key, FIRST)
        self.box.ctl("backup", "saved")
        for key in keys:
            update(old, key, FIRST)
        update(old, changed, SECOND)
        old.stop()
        node = self.serve(name="m1")
        self.box.ctl("restore", "saved", "--yes")
        for key, number in (same, 20), (changed, 20), (reset, 0):  # as an import writes them
            self.box.ctl("put", key, number, "--replace", "--content-type", content_type(key))
        shutil.copytree(old.data, node.data / "set-aside-1")
        said = self.said(1, "cluster", "merge", "m1", "--yes")
        self.assertEqual([key for key in keys if f"{key}: A number was written whole" in said], [changed])
        self.assertEqual([held(node, [key])[key][0][1] for key in (restored, same, changed, reset)], [20, 20, 20, 10])

    def test_a_merge_of_what_was_restored_undoes_no_later_ttl_or_delete(self) -> None:
        old = self.serve()
        expiring, deleted = ([f"{kind}/{name}" for name in BOTH] for kind in ("expiring", "deleted"))
        for key in expiring + deleted:
            update(old, key, FIRST)
        self.box.ctl("backup", "saved")
        old.stop()
        node = self.serve(name="m1")
        self.box.ctl("restore", "saved", "--yes")
        for key in expiring:
            node.api(f"ttl/{key}?ttl_s=9000", "PUT")
        self.box.ctl("delete", "--prefix", "deleted/", "--yes")
        later = held(node, expiring + deleted)
        shutil.copytree(old.data, node.data / "set-aside-1")
        self.box.ctl("cluster", "merge", "m1", "--yes")
        self.assertEqual(held(node, expiring + deleted), later)

    def test_a_merge_after_a_restore_names_the_later_changes_that_it_cannot_join(self) -> None:
        old = self.serve()
        keys = field, member, expiry, grown = "field/map", "member/set", "expiry/counter", "grown/set"
        for key in keys:
            update(old, key, FIRST)
        self.box.ctl("backup", "saved")
        old.api(f"map/{field}", "POST", {"set": {"name": "later"}})
        old.api(f"set/{member}", "POST", {"remove": ["milk"]})
        old.api(f"ttl/{expiry}?ttl_s=9000", "PUT")
        update(old, grown, SECOND)
        saved = held(old, list(keys))
        old.stop()
        node = self.serve("--reap-after", 1, "--reap-quiet", 1, name="m1")
        self.box.ctl("restore", "saved", "--yes")
        shutil.copytree(old.data, node.data / "set-aside-1")
        said = self.said(1, "cluster", "merge", "m1", "--yes")
        self.assertEqual([key for key in keys if f"{key}: The key was restored" in said], [field, member, expiry])
        for key in field, member, expiry:  # as the message says
            self.box.ctl("delete", key)
        wait_for("the keys are reaped", lambda: node.api("stats")["tombstones"] == 0)
        self.box.ctl("cluster", "merge", "m1", "--yes")
        self.assertEqual(held(node, list(keys)), saved)

    def test_each_tool_names_the_two_types_of_a_conflict(self) -> None:
        nodes = one, other = self.cluster("--history", 4, size=2)
        with self.split(nodes):
            one.api("counter/both?by=5&w=1", "POST")
            other.api("set/both?w=1", "POST", {"add": ["tea"]})
        wait_for("the key has both types", lambda: len(one.read(b"both")["siblings"]) == 2)
        self.box.ctl("backup", "saved")
        self.assertRegex(self.said(0, "export", "all.jsonl"), "An import refuses .*both")
        self.box.ctl("delete", "--prefix", "both", "--yes", "--receipt", "receipt")
        self.assertIn("the counter is back, but not the set", self.said(6, "undo", "--receipt", "receipt", "--yes"))
        self.assertEqual(held(one, ["both"]), {"both": [(content_type("counter"), 5, False)]})
        self.assertIn("tea", self.box.ctl("history", "both"))
        new = self.serve(name="m1")
        for code, options in (1, ["--dry-run"]), (6, []), (6, ["--on-conflict", "sibling"]):
            self.assertIn("a counter and a set in conflict", self.said(code, "import", "all.jsonl", *options))
        self.assertEqual(held(new, ["both"]), {"both": []})
        for options in [], ["--replace"]:
            said = self.said(1, "restore", "saved", "--yes", *options)
            self.assertIn("a counter and a set in conflict under this key. Only the counter is restored", said)
            self.assertEqual(held(new, ["both"]), {"both": [(content_type("counter"), 5, False)]})

    def test_files_and_folders_carry_all_kinds(self) -> None:
        old = self.filled()[0]
        for form in "csv", "tsv", "xlsx":
            self.assertIn("no longer merges", self.said(0, "export", f"some.{form}", "--prefix", "unjoined"))
        for form in "jsonl", "json":
            self.box.ctl("export", f"all.{form}", "--format", form, "--url", old.url)
        new = self.serve("--strict", "strict/", name="m1")
        for node in old, new:
            for options in ["all.jsonl"], ["all.json"], ["all.json", "--on-conflict", "skip"]:
                self.box.ctl("import", *options, "--url", node.url)
                self.assertEqual(held(node), whole())
        self.box.ctl("export", "some.jsonl", "--prefix", "ordinary")
        self.box.ctl("import", "some.jsonl", "--on-conflict", "sibling")
        self.assertEqual(held(new), whole())
        self.assert_takes_updates(new)
        old.stop()
        merged = self.serve("--strict", "strict/", name="o1")
        shutil.copytree(old.data, merged.data / "set-aside-1")
        self.box.ctl("cluster", "merge", "o1", "--yes")
        self.assertEqual(held(merged), whole())
        self.assert_takes_updates(merged)


class Limits(Kinds):
    OPTIONS = "--max-value-bytes", 4096, "--strict", "strict/", "--history", 4
    NEAR = [f"{kind}/{name}" for kind in ("near", "strict") for name in BOTH]
    PAST = ["past/set", "past/map"]

    def fill(self, node: Node, keys: list[str], letter: str, query: str = "") -> None:
        """Adds about 4000 bytes of JSON. FURTHER does not make these values longer."""
        names = [f"{letter}{number:03}" for number in range(570)]
        for key in keys:
            for half in 0, 1:  # one request would be too large
                update(node, key, {"counter": 2**62 - 50, "set": {"add": ["a", *names[half::2]]},
                                   "map": {"add": {"n": 5} | dict.fromkeys(names[half:445:2], 1)}}, query)

    def test_each_tool_puts_back_values_near_and_past_their_limits(self) -> None:
        nodes = own, other = self.cluster(*self.OPTIONS, size=2)
        self.fill(own, self.NEAR, "x")
        with self.split(nodes):
            self.fill(own, self.PAST, "x", "w=1")
            self.fill(other, self.PAST, "y", "w=1")
        keys = self.NEAR + self.PAST
        wait_for("both replicas have both halves", lambda: held(own, keys) and all(
            len(node.api(f"history/{key}")["siblings"][0]["value"]) > 7000 for key in self.PAST for node in nodes))
        saved = held(own, keys)

        def check(node: Node, *commands: str) -> None:
            for command in commands:
                self.box.ctl(*command.split(), "--url", node.url)
            self.assertEqual(held(node, keys), saved, commands)
            self.assert_takes_updates(node, keys)
            for key in "near/set", "past/set":
                self.assertEqual(node.call("POST", f"/api/v1/set/{key}", {"add": ["z" * 200]}).status, 413)

        deletes = [f"delete --prefix {kind}/ --yes --receipt {kind}" for kind in ("near", "strict", "past")]
        check(own, "backup saved", "export all.jsonl", *deletes,
              *(f"undo --yes --receipt {each.split()[-1]}" for each in deletes))
        check(own, "restore saved --yes --replace")
        check(own, *(f"delete {key}" for key in keys), "restore saved --yes --undelete")
        check(own, "import all.jsonl --dry-run", "import all.jsonl")
        check(own, "import all.jsonl", *(f"{verb} {key}" for key in self.PAST for verb in ("delete", "undo --yes")))
        check(self.serve(*self.OPTIONS, name="m1"), "restore saved --yes")
        saved = held(own, keys)
        own.stop()
        merged = self.serve(*self.OPTIONS, name="o1")
        shutil.copytree(own.data, merged.data / "set-aside-1")
        check(merged, "cluster merge o1 --yes")


class Views(Kinds):
    def test_every_view_shows_the_join(self) -> None:
        node = self.filled("--change-log", "4M")[0]
        self.box.ctl("index", "add", "")
        batch = node.api("batch", "POST", {"entries": [{"op": "get", "key": key} for key in KEYS]})["results"]
        for items in batch, node.range(), node.api("changes?since=oldest")["changes"]:
            self.assertEqual({item["key"]: shown(item["siblings"]) for item in items}, whole())
        for listed in node.api("conflicts")["conflicts"], node.api("largest")["by_siblings"]:
            self.assertEqual({each["key"] for each in listed}, set(KEYS) - set(SOLE))
        output = self.box.folder / "watch.jsonl"
        self.box.spawn([self.box.programs / "ringctl", "watch", "--json", "--since", "oldest"], output)

        def has_watched_all() -> bool:
            lines = [json.loads(line) for line in output.read_text().split("\n")[:-1] if line.startswith("{")]
            return {each["key"]: shown([each]) for each in lines
                    if each.get("key") in SOLE and not each.get("superseded")} == whole(SOLE)

        wait_for("the watch has printed each join", has_watched_all)
        for key in SOLE:
            summary = node.api(f"placement/{key}?preview=99")["summary"]
            raw = node.call("GET", f"/api/v1/raw/{key}")
            self.assertEqual((raw.json, raw.headers["Content-Type"]), (BOTH[type_of(key)], content_type(key)))
            self.assertEqual((summary["siblings"], summary["preview"]), (1, raw.body.decode()))
            self.assertNotIn(MARK, node.call("GET", f"/api/v1/reaping/{key}").body)
            for status in 304, 200:
                again = node.call("GET", f"/api/v1/raw/{key}", None, {"If-None-Match": raw.headers["ETag"]})
                self.assertEqual(again.status, status)
                update(node, key, LATER)


class Changes(Kinds):
    def test_an_undo_brings_back_the_join(self) -> None:
        node = self.filled("--history", 4, prefixes=("all/", "one/"))[0]
        keys = ["all/" + key for key in KEYS]
        self.box.ctl("delete", "--prefix", "all/", "--yes", "--receipt", "receipt")
        self.assertFalse(any(held(node, keys).values()))
        self.box.ctl("undo", "--receipt", "receipt", "--yes")
        self.assertEqual(held(node, keys), whole(keys))
        self.assert_takes_updates(node, keys)
        self.said(3, "undo", "one/unjoined/counter", "--yes")  # no value lacks only the last write
        keys = ["one/" + key for key in SOLE if "strict" not in key]
        for key in keys:
            update(node, key, LATER)
            self.box.ctl("undo", key, "--yes")
        self.assertEqual(held(node, keys), whole(keys))
        self.assert_takes_updates(node, keys)

    def test_a_change_of_the_ttl_undoes_no_concurrent_removal(self) -> None:
        nodes = one, other = self.filled("--read-quorum", 1)
        for key in SOLE:
            one.api(f"ttl/{key}?ttl_s=9000", "PUT")
            value = BOTH[type_of(key)]
            one.api(f"kv/{key}?keep_ttl=true&overwrite=true", "PUT", value, {"Content-Type": content_type(key)})
            self.assertEqual(held(one, [key])[key], [(content_type(key), value, True)])
            one.api(f"ttl/{key}", "DELETE")
            self.assertEqual(held(one, [key])[key], [(content_type(key), value, False)])
        self.assert_takes_updates(one, SOLE)
        keys = ["ordinary/set", "unjoined/set"]
        with self.split(nodes):
            one.api("ttl/ordinary/set?ttl_s=9000&w=1", "PUT")
            rails_assign(one, keys[1], rails_read(one, keys[1]), one.read(keys[1].encode())["siblings"][0]["value"])
            for key in keys:
                update(other, key, LATER, "w=1")
        for key in keys:
            self.assertNotIn("tea", one.read(key.encode(), "?r=2")["siblings"][0]["value"])

    def test_a_put_says_that_it_ends_a_counter(self) -> None:
        node, key = self.serve(), "a/counter"
        update(node, key, FIRST)
        self.assertNotIn("plain", self.said(0, "put", key, "7", "--replace", "--content-type", content_type(key)))
        self.assertEqual(held(node, [key])[key], [(content_type(key), 7, False)])
        self.assertIn("was a counter, and now holds a plain value", self.said(0, "put", key, "plain", "--replace"))
        self.assertEqual(held(node, [key])[key], [PLAIN])

    def test_a_busy_counter_is_renewed_and_deleted(self) -> None:
        node, key, start = self.serve(), "busy/counter", 10**9
        with busy(node, key):
            for delete in (lambda: self.box.ctl("delete", "--prefix", "busy", "--yes"),
                           lambda: node.call("DELETE", f"/v1/{key}"), lambda: node.call("DELETE", f"/rpc?key={key}")):
                update(node, key, {"counter": start})
                node.api(f"ttl/{key}?ttl_s=9000", "PUT")
                self.assertTrue(held(node, [key])[key][0][2])
                delete()
                self.assertLess(sum(value for _, value, _ in held(node, [key])[key]), start)


def rails_read(node: Node, key: str) -> Any:
    return node.call("GET", f"/node/read_key?key={key}").json["response"]


def rails_assign(node: Node, key: str, clock: Any, value: str) -> None:
    answer = node.call("POST", "/node/write_key", {"key": key, "value": value, "vector_clock": clock, "write_quorum": "1",
                                                   "facts": {"content_type": content_type(key)}})
    assert "facts" in answer.json, answer.body


class Dialects(Kinds):
    """Each of these replaces the key by a plain value, and returns the values that it has read."""

    def rails(self, node: Node, key: str) -> Any:
        read = rails_read(node, key)
        self.assertNotIn(MARK.decode(), str(read))
        node.call("POST", "/node/write_key", {"key": key, "value": "new", "vector_clock": read})
        return [row["value"] for row in read.values()]

    def express(self, node: Node, key: str) -> Any:
        read = node.call("GET", f"/v1/{key}").json
        self.assertNotIn(MARK, base64.b64decode(read["clock"]))
        node.call("PUT", f"/v1/{key}", {"value": "new", "clock": read["clock"]})
        return read["value"]

    def dropwizard(self, node: Node, key: str, own_entry: bytes = b"") -> Any:
        name = base64.b64encode(key.encode()).decode()
        read = node.call("POST", "/storage", {"key": name}).json["value"]
        version = base64.b64encode(base64.b64decode(read["version"]) + own_entry).decode()
        node.call("PUT", "/storage", {"key": name, "value": "bmV3", "fromVersion": version})
        return [base64.b64decode(value).decode() for value in read["values"]]

    def raised_dropwizard(self, node: Node, key: str) -> Any:
        return self.dropwizard(node, key, bytes([10, 0, 0, 1] + 11 * [0] + [1]))

    def flask(self, node: Node, key: str) -> Any:
        read = node.call("GET", f"/route?key={key}").body.decode()
        node.call("POST", "/route", f"key={key}&val=new".encode())
        return [read]

    def bitacora(self, node: Node, key: str) -> Any:
        read = node.call("GET", f"/rpc?key={key}").json["value"]
        node.call("POST", "/rpc", f"key={key}&value=new".encode())
        return [read]

    def test_each_dialect_reads_and_replaces_the_value(self) -> None:
        dialects = self.rails, self.express, self.dropwizard, self.raised_dropwizard, self.flask, self.bitacora
        node = self.filled(prefixes=tuple(f"{each.__name__}/" for each in dialects))[0]
        for dialect in dialects:
            for key in (f"{dialect.__name__}/{each}" for each in KEYS):
                with self.subTest(key):
                    values = dialect(node, key)
                    if "beside" not in key:
                        self.assertEqual([json.loads(value) for value in values], [BOTH[type_of(key)]])
                    self.assertEqual(held(node, [key]), {key: [("", "new", False)]})

    def test_an_assignment_by_rails_removes_only_the_members_that_it_has_read(self) -> None:
        node, key = self.serve(), "a/set"
        update(node, key, FIRST)
        read = rails_read(node, key)
        update(node, key, SECOND)
        rails_assign(node, key, read, '["bread"]')
        self.assertEqual(held(node, [key])[key], [(content_type(key), ["bread", "tea"], False)])


if __name__ == "__main__":
    unittest.main()
