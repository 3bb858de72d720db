# SPDX-License-Identifier: GPL-3.0-or-later
"""Export, import, backup, restore and `cluster merge` keep each fact of a value, or name what they cannot keep."""

import hashlib
import json
import shutil
import signal
import unittest

from usage import Usage, settle, wait_for

SVG = {"Content-Type": "image/svg+xml"}


def put(node, key, value=b"v", headers=None):
    return node.api(f"kv/{key}", "PUT", value, headers)


def values(node, key):
    return sorted(each["value"] for each in node.read(key.encode())["siblings"] if not each.get("deleted"))


def content_type(node, key):
    return node.call("GET", f"/api/v1/raw/{key}").headers["Content-Type"]


def is_strict(node, key):
    return "version" in node.read(key.encode())


class Files(Usage):
    def test_json_keeps_the_type_of_each_sibling(self):
        node = self.serve()
        put(node, "logo", headers=SVG)
        put(node, "both", b"svg", SVG)
        put(node, "both", b"none")
        for name in "all.jsonl", "all.json":
            self.assertNotIn("warning", self.said(0, "export", name, "--format", name[4:], "--url", node.url))
            other = self.serve(name=name[4:])
            self.assertNotIn("left out", self.said(0, "import", name))
            self.assertEqual(content_type(other, "logo"), "image/svg+xml")
            self.assertEqual({each["value"]: each.get("content_type") for each in other.read(b"both")["siblings"]},
                             {"svg": "image/svg+xml", "none": None})

    def test_a_large_import_keeps_types_and_refuses_what_a_strict_key_cannot_hold(self):
        node = self.serve("--strict", "count/")
        put(node, "count/n", b"7")
        records = [{"key": f"k{number}", "value": "v"} for number in range(6500)]
        records += [{"key": "logo", "value": "v", "content_type": "image/svg+xml"}, {"key": "count/n", "value": "0"}]
        file = self.save("in.jsonl", "\n".join(map(json.dumps, records)))
        self.assertIn("count/n: The key is strict", self.said(6, "import", file, "--on-conflict", "sibling"))
        self.assertEqual((content_type(node, "logo"), values(node, "count/n")), ("image/svg+xml", ["7"]))

    def test_a_type_that_no_header_can_carry_is_left_out(self):
        node = self.serve()
        file = self.save("in.jsonl", json.dumps({"key": "k", "value": "v", "content_type": "a/b\r\nSet-Cookie: c"}))
        self.assertIn("content_type is left out", self.said(0, "import", file))
        self.assertEqual((values(node, "k"), content_type(node, "k")), (["v"], "application/octet-stream"))

    def test_a_table_warns_of_types_and_strict_keys(self):
        node = self.serve("--strict", "lock")
        put(node, "logo", headers=SVG)
        put(node, "lock")
        for ending in "csv", "tsv", "xlsx":
            said = self.said(0, "export", f"all.{ending}")
            self.assertIn('content type of "logo"', said)
            self.assertIn('as strict: "lock"', said)

    def test_an_import_adds_no_sibling_to_a_strict_key(self):
        node = self.serve("--strict", "s/")
        put(node, "s/taken", b"7")
        siblings = {"key": "s/cart", "values": [{"value": "milk"}, {"value": "tea"}]}
        file = self.save("in.jsonl", json.dumps(siblings))
        for rule in "replace", "sibling", "skip":
            self.assertIn("2 siblings", self.said(6, "import", file, "--on-conflict", rule))
        self.said(6, "import", self.save("in.tsv", "s/taken\t0\ns/free\t1\n"), "--on-conflict", "sibling", "--keep-going")
        self.assertEqual([values(node, key) for key in ("s/cart", "s/taken", "s/free")], [[], ["7"], ["1"]])

    def test_an_import_makes_no_strict_key_ordinary(self):
        put(self.serve("--strict", "lock"), "lock")
        self.box.ctl("export", "all.jsonl")
        self.assertNotIn("ordinary", self.said(0, "import", "all.jsonl"))
        other = self.serve(name="m1")
        self.assertIn("--ordinary", self.said(1, "import", "all.jsonl", "--dry-run"))
        self.assertIn("--ordinary", self.said(6, "import", "all.jsonl"))
        self.assertEqual(values(other, "lock"), [])
        self.box.ctl("import", "all.jsonl", "--ordinary")
        self.assertEqual(len(values(other, "lock")), 1)

    def test_an_export_goes_past_a_dead_range_only_on_request(self):
        one, two = self.cluster("--replicas", 1, size=2)
        for number in range(40):
            put(one, f"k{number}")
        two.stop()
        self.said(4, "export", "all.jsonl", "--url", one.url, "--retry-seconds", 1)
        self.assertFalse((self.box.folder / "all.jsonl").exists())
        self.assertIn("may be incomplete",
                      self.said(4, "export", "all.jsonl", "--keep-going", "--url", one.url, "--retry-seconds", 1))
        held = sum(one.call("GET", f"/api/v1/kv/k{number}").status == 200 for number in range(40))
        self.assertEqual(len((self.box.folder / "all.jsonl").read_text().splitlines()), held)


class Restore(Usage):
    def back_up_strict_keys(self):
        node = self.serve("--strict", "count/,lock/")
        put(node, "cart")
        put(node, "count/n", b"7")
        self.held = put(node, "lock/a", b"ann")["version"]
        self.box.ctl("backup", "saved")
        return node

    def test_a_new_cluster_gets_the_prefixes(self):
        self.back_up_strict_keys()
        node = self.cluster("--strict", "count/", size=2, letter="m")[0]
        self.assertIn('"lock/" become strict', self.said(0, "restore", "saved", "--dry-run"))
        self.assertFalse(is_strict(node, "lock/a"))
        report = json.loads(self.box.ctl("restore", "saved", "--yes", "--json"))
        self.assertEqual(report["missing_prefixes"], {"added": [{"prefix": "lock/"}], "ordinary": [], "refused": []})
        self.assertEqual(values(node, "lock/a"), ["ann"])
        self.assertGreater(node.read(b"lock/a")["version"], self.held)

    def test_only_the_prefixes_of_the_chosen_keys_are_added(self):
        self.back_up_strict_keys()
        self.serve(name="m1")
        self.box.ctl("restore", "saved", "--yes", "--prefix", "lock/a")
        self.assertEqual(self.box.ctl("strict", "list"), "lock/\n")

    def test_keys_that_cannot_become_strict_are_refused(self):
        self.back_up_strict_keys()
        node = self.serve(name="m1")
        put(node, "lock/other")
        effects = json.loads(self.box.ctl("restore", "saved", "--dry-run", "--json"))["effects"]
        self.assertEqual((effects["refused"]["first"], effects["added"]["count"]), ([{"key": "lock/a"}], 2))
        self.assertIn('"lock/" are strict in the backup. They are NOT restored', self.said(1, "restore", "saved", "--yes"))
        self.assertEqual([values(node, key) for key in ("lock/a", "count/n", "cart")], [[], ["7"], ["v"]])
        self.assertIn("restored as ordinary", self.said(0, "restore", "saved", "--yes", "--ordinary"))
        self.assertEqual((values(node, "lock/a"), is_strict(node, "lock/a")), (["ann"], False))

    def test_a_removed_prefix_returns_only_if_the_restore_goes_back(self):
        node = self.back_up_strict_keys()
        for prefix in "lock/", "count/":
            self.box.ctl("strict", "remove", prefix)
        self.box.ctl("delete", "lock/a")
        self.assertIn("restored as ordinary", self.said(0, "restore", "saved"))
        self.assertFalse(is_strict(node, "lock/a"))
        self.assertIn('"count/" are strict in the backup', self.said(0, "restore", "saved", "--replace", "--yes"))
        self.assertEqual((self.box.ctl("strict", "list"), values(node, "lock/a")), ("lock/\n", ["ann"]))

    def test_a_backup_without_prefixes_names_its_strict_keys(self):
        self.back_up_strict_keys()
        path = self.box.folder / "saved/000001.manifest"
        manifest = json.loads(path.read_text().splitlines()[0])
        del manifest["strict_prefixes"]
        line = json.dumps(manifest) + "\n"
        path.write_text(f"{line}sha256 {hashlib.sha256(line.encode()).hexdigest()}\n")
        node = self.serve("--strict", "count/", name="m1")
        self.assertIn('"lock/a" (1 in all)', self.said(0, "restore", "saved", "--yes"))
        self.assertEqual(values(node, "lock/a"), ["ann"])

    def test_the_preview_knows_that_a_strict_key_refuses_siblings(self):
        node = self.serve()
        for value in b"milk", b"tea":
            put(node, "cart", value)
        self.box.ctl("backup", "saved")
        self.serve("--strict", "", name="m1")
        self.assertEqual(json.loads(self.box.ctl("restore", "saved", "--dry-run", "--json"))["effects"]["refused"]["count"], 1)
        self.assertIn("cart: The key was saved with siblings", self.said(1, "restore", "saved", "--yes"))

    def test_equal_bytes_get_the_saved_type_and_expiry(self):
        node = self.serve("--strict", "s/")
        changes = {"type": ("", {"Content-Type": "text/plain"}), "no-type": ("", {}), "ttl": ("?ttl_s=900", SVG)}
        keys = {kind + name: change for kind in ("s/", "o/") for name, change in changes.items()}
        for key in keys:
            put(node, key, headers=SVG)
        self.box.ctl("backup", "saved")
        for key, (query, headers) in keys.items():
            put(node, key + query, headers={**headers, "X-Ring-Context": node.read(key.encode())["context"]})
        restore = "restore", "saved", "--replace", "--yes", "--json"
        self.assertEqual(json.loads(self.box.ctl(*restore, "--dry-run"))["effects"]["replaced"]["count"], len(keys))
        self.assertEqual([json.loads(self.box.ctl(*restore))["written"] for _ in range(2)], [len(keys), 0])
        for key in keys:
            self.assertEqual(content_type(node, key), "image/svg+xml")
            self.assertNotIn("ttl_s", node.read(key.encode())["siblings"][0])


class Merge(Usage):
    def set_aside(self, stopped, node):
        self.mark = shutil.copytree(stopped.data, node.data / "set-aside-1") / "merged"

    def test_strict_keys_of_another_cluster_arrive_whole(self):
        old = self.serve("--strict", "lock/")
        held = max(put(old, "lock/a?ttl_s=900", b"ann", SVG)["version"] for _ in range(20))
        old.stop()
        node = self.cluster("--strict", "lock/", size=2, letter="m")[0]
        self.set_aside(old, node)
        self.assertIn("merged 1 key", self.said(0, "cluster", "merge", "m1", "--yes"))
        self.assertEqual((values(node, "lock/a"), content_type(node, "lock/a")), (["ann"], "image/svg+xml"))
        self.assertIn("ttl_s", node.read(b"lock/a")["siblings"][0])
        self.assertGreater(put(node, "lock/a")["version"], held)
        self.assertTrue(self.mark.exists())

    def test_the_only_copy_of_a_key_is_kept_and_named(self):
        old = self.serve("--strict", "there/,both/")
        for key, value in ("there/a", b"1"), ("both/a", b"1"), ("here/one", b"1"), ("here/two", b"1"), ("here/two", b"2"):
            put(old, key, value)
        old.stop()
        node = self.serve("--strict", "here/,both/", name="m1")
        put(node, "both/a", b"own")
        self.set_aside(old, node)
        said = self.said(1, "cluster", "merge", "m1", "--yes")
        for text in "merged 1 key. Skipped 3 keys", "there/a: ", "both/a: ", "here/two: ":
            self.assertIn(text, said)
        self.assertEqual([values(node, key) for key in ("there/a", "both/a", "here/one", "here/two")], [[], ["own"], ["1"], []])
        self.box.ctl("strict", "add", "there/")
        self.assertIn("Skipped 2 keys", self.said(1, "cluster", "merge", "m1", "--yes"))
        self.assertEqual((values(node, "there/a"), self.mark.exists()), (["1"], False))

    def test_an_older_folder_of_the_cluster_undoes_no_decision(self):
        node = self.serve("--strict", "")
        for key in "changed", "released", "same":
            put(node, key, b"old")
        node.stop()
        older = shutil.copytree(node.data, self.box.folder / "older")
        node.options.remove("--first-start")
        node.start()
        settle([node])
        put(node, "changed", b"new")
        self.box.ctl("delete", "released")
        shutil.move(older, node.data / "set-aside-1")
        self.assertIn("merged 3 keys", self.said(0, "cluster", "merge", "n1", "--yes"))
        self.assertEqual([values(node, key) for key in ("changed", "released", "same")], [["new"], [], ["old"]])

    def test_a_value_that_the_cluster_has_lost_replaces_one_that_is_deleted_for_it(self):
        node = self.serve("--strict", "")
        node.options.remove("--first-start")
        put(node, "k", b"old")
        node.stop()
        older = shutil.copytree(node.data, self.box.folder / "older")
        node.start()
        settle([node])
        put(node, "k", b"lost")
        put(node, "lock", b"held")
        node.stop()
        shutil.move(node.data, older / "set-aside-1")
        shutil.move(older, node.data)
        node.options.append("--trust-copy")
        node.start()
        settle([node])
        self.assertIn("delete the key and merge again", self.said(1, "cluster", "merge", "n1", "--yes"))
        self.box.ctl("delete", "k")
        self.box.ctl("delete", "lock")
        self.said(0, "cluster", "merge", "n1", "--yes")
        self.assertEqual((values(node, "k"), values(node, "lock")), (["lost"], []))

    def test_a_write_that_is_only_a_vote_is_merged(self):
        nodes = self.cluster("--strict", "", size=2)
        leading = put(nodes[0], "k", b"old")["quorum"]["coordinator"]
        leader, voter = sorted(nodes, key=lambda node: node.name != leading)
        leader.api("faults", "POST", {"links": [{"peer": voter.name, "delay_ms": 400}]})
        put(leader, "k", b"acknowledged")
        for node in voter, leader:
            node.end(signal.SIGKILL)
        node = self.serve("--strict", "", name="m1")
        self.set_aside(voter, node)
        self.assertIn("merged 1 key", self.said(0, "cluster", "merge", "m1", "--yes"))
        self.assertEqual(values(node, "k"), ["acknowledged"])

    def test_strict_keys_without_a_majority_hold_up_no_other_key(self):
        old = self.serve("--strict", "lock")
        for key in ["lock"] + [f"k{number}" for number in range(300)]:
            put(old, key)
        old.stop()
        node, other = self.cluster("--strict", "lock", size=2, letter="m")
        other.stop()
        self.set_aside(old, node)
        self.assertIn("merged 300 keys. Skipped 1 key", self.said(1, "cluster", "merge", "m1", "--yes", "--url", node.url))
        other.start([node])
        settle([node, other])
        self.assertIn("merged 301 keys", self.said(0, "cluster", "merge", "m1", "--yes"))
        self.assertEqual(values(node, "lock"), ["v"])

    def test_a_removed_member_gives_its_strict_keys_back(self):
        nodes = one, _, away = self.cluster("--strict", "", "--replicas", 1)
        keys = [f"k{number}" for number in range(30)]
        for key in keys:
            put(one, key)
        away.stop()
        self.box.ctl("cluster", "remove", "n3", "--yes", "--force")
        self.assertIn([], [values(one, key) for key in keys])
        away.start(nodes)
        wait_for("all keys are back", lambda: all(values(one, key) == ["v"] for key in keys))


if __name__ == "__main__":
    unittest.main()
