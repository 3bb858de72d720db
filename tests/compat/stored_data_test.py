# SPDX-License-Identifier: GPL-3.0-or-later
"""What each release has stored opens whole: this build says about it what the release's own programs said."""

import base64
import fcntl
import http.client
import json
import os
import shutil
import sqlite3
import time
import unittest
import urllib.parse
from contextlib import closing, contextmanager
from pathlib import Path

from processes import WAIT_SECONDS, Answer, Node, Sandbox, found, quoted, settle, wait_for
from stored_exports import all_values, delete_all
from stored_format import (NAMES, RELEASES, bytes_of, changes_of, checksums_of, contents, only, outlines, ring_of, tokens_of,
                           unpack, users_of, versions)
from stored_sheets import description_of
from stored_votes import increment, state_of

PROGRAMS = Path(os.environ["RINGMASTER_BIN_DIR"])


def key_of(entry):
    return urllib.parse.unquote_to_bytes(entry["key"])


def alive(siblings):
    """The siblings that a read returns today. The day will come when the longest TTL is over, too."""
    return [each for each in siblings if each.get("expires_ms", float("inf")) > time.time() * 1000]


def values(siblings):
    return sorted(bytes_of(each, "value") for each in siblings if not each.get("deleted"))


def pages(node, path, field):
    page = node.api(path)
    yield from page[field]
    while page["next_cursor"]:
        page = node.api(f"{path}?cursor={page['next_cursor']}")
        yield from page[field]


class NodeWithKeptConnection(Node):
    """Sends root's reads over one connection, because a TLS handshake for each would take most of the test's time."""

    link = None

    def call(self, method, path, body=None, headers=None):
        if self.as_root and method == "GET" and not headers:
            if not self.link:
                self.link = http.client.HTTPSConnection(self.http, timeout=WAIT_SECONDS, context=self.as_root)
                self.sandbox.callback(self.link.close)
            try:
                self.link.request(method, path)
                answer = self.link.getresponse()
                return Answer(answer.status, answer.headers, answer.read())
            except (OSError, http.client.HTTPException):
                self.link.close()  # the node does not listen yet, or has closed an idle connection
        return super().call(method, path, body, headers)


class StoredTest(unittest.TestCase):
    maxDiff = None

    def stored(self, pattern):
        paths = sorted(RELEASES.glob(f"*/{pattern}"))
        self.assertTrue(paths, f"no release has {pattern}")
        return paths

    @contextmanager
    def unpacked(self, archive, record):
        with self.subTest(f"{archive.parent.name}/{archive.name}"), Sandbox(PROGRAMS) as sandbox:
            unpack(archive, sandbox.folder)
            if record.get("access"):
                sandbox.use_tls()
            yield sandbox

    def on_each_cluster(self, check, *options):
        for archive in self.stored("stopped.tar.xz") + self.stored("killed.tar.xz"):
            record = json.loads(archive.with_name(archive.name.replace("tar.xz", "json")).read_text())
            with self.unpacked(archive, record) as sandbox:
                check([NodeWithKeptConnection(sandbox, name, [*record["options"].split(), *options]) for name in NAMES], record)

    def check_integrity(self, node):
        passes = node.api("scrub", "POST")["passes"]
        wait_for("the scrub has ended", lambda: node.api("stats")["integrity"]["scrub"]["passes"] > passes)
        integrity = node.api("stats")["integrity"]
        damage = only(integrity, "damaged_records", "damaged_hints", "contradictions") | only(integrity["scrub"], "unreadable")
        self.assertEqual(list(damage.values()), [0, 0, 0, 0], f"{node.name} has found damage: {integrity}")

    def on_each(self, name, check):
        for archive in self.stored(f"{name}.tar.xz"):
            record = json.loads(archive.with_name(f"{name}.json").read_text())
            with self.unpacked(archive, record) as sandbox:
                check(sandbox, record)

    def check_access(self, node, access):
        self.assertEqual(users_of(node), access["users"])
        valid = [each for each in access["tokens"] if each["expires"] > time.time()]
        self.assertEqual(tokens_of(node), valid)

        def status(authorization, path="whoami"):
            return node.call("GET", f"/api/v1/{path}", headers={"Authorization": authorization}).status

        for user, expected in (("writer", 200), ("removed", 401)):
            self.assertEqual(status("Basic " + base64.b64encode(f"{user}:{access['password']}".encode()).decode()), expected)
        self.assertEqual(status(f"Bearer {access['revoked_token']}"), 401)
        self.assertEqual([status(f"Bearer {access['valid_token']}", path) for path in ("kv/cart", "kv/other")],
                         [404, 403] if valid else [401, 401])


class EachNodeAloneTest(StoredTest):
    """Without its peers, so that no repair can hide what a node has lost."""

    def test_a_node_has_all_that_it_had(self):
        self.on_each_cluster(self.check_nodes, "--trust-copy")

    def check_nodes(self, nodes, record):
        # Nobody listens at the addresses that the folders name, so the nodes do not meet.
        for node in nodes:
            node.start()
        for node in nodes:
            wait_for(f"{node.name} shows its copies", lambda: node.api("history/any"))
            self.assertEqual(ring_of(node), record["ring"])
            self.check_integrity(node)
            for entry in record["keys"]:
                self.check_key(node, entry)
            self.check_counts(node, record)
            if recorded := [each for each in record["changes"] if each["node"] == node.name]:
                changes = [{"node": node.name} | each for each in changes_of(node, "oldest")]
                self.assertEqual(changes[:len(recorded)], recorded)
                self.assertEqual(changes_of(node, recorded[4]["token"])[0]["token"], recorded[5]["token"])
            self.assertEqual(node.reaches(), {node.name})

    def check_key(self, node, entry):
        where = f"{entry['key'][:60]} on {node.name}"
        held = node.api(f"reaping/{entry['key']}")
        self.assertEqual(outlines(held["copy"]["siblings"]), entry["copies"][node.name], where)
        if node.name in entry["hints"]:
            self.assertEqual(outlines(held["hinted"]["siblings"]), entry["hints"][node.name], where)
        fields = ("value", "value_base64", "written_ms", "expires_ms")
        own = {each["dot"] for each in entry["copies"][node.name]} & {each["dot"] for each in alive(entry["siblings"])}
        on_disk = node.api(f"history/{entry['key']}")["siblings"]
        self.assertEqual(versions([each for each in on_disk if each["dot"] in own], *fields),
                         versions([each for each in entry["siblings"] if each["dot"] in own], *fields), where)

    def check_counts(self, node, record):
        copies = [entry["copies"][node.name] for entry in record["keys"] if entry["copies"][node.name]]
        tombstones = sum(all(each["deleted"] for each in copy) for copy in copies)
        self.assertEqual(only(node.api("stats"), "keys", "tombstones"),
                         {"keys": len(copies) - tombstones, "tombstones": tombstones}, node.name)
        self.assertEqual(node.api("hints")["count"], record["hint_counts"][node.name], node.name)


class WholeClusterTest(StoredTest):
    """An unpacked folder has other inodes, so the nodes see copies of their latest folders."""

    def test_the_cluster_serves_without_an_option(self):
        self.on_each_cluster(self.check_cluster)

    def test_the_cluster_serves_with_trust_copy(self):
        self.on_each_cluster(self.check_cluster, "--trust-copy")

    def check_cluster(self, nodes, record):
        for node in nodes:
            node.start(nodes)
        settle(nodes)
        wait_for("the moved folders are compared", lambda: all(
            node.call("GET", "/health").status == 200 and not any(
                member.get("being_filled") for member in node.api("members")["members"]) for node in nodes))
        wait_for("the hints are delivered", lambda: all(node.api("hints")["count"] == 0 for node in nodes))
        for node in nodes:
            self.assertEqual(ring_of(node), record["ring"])
            self.assertEqual(list(node.data.glob("set-aside*")), [])
            if record["access"]:
                self.check_access(node, record["access"])
        for entry in record["keys"]:
            self.check_key(nodes, entry)
        self.assertEqual(sorted(bytes_of(each, "key") for each in pages(nodes[0], "keys", "keys")),
                         sorted(key_of(entry) for entry in record["keys"] if values(alive(entry["siblings"]))))
        if context := record["context"]:
            nodes[2].write(context["key"].encode(), b"resolved", context["context"])
            self.assertEqual(values(nodes[0].read(context["key"].encode())["siblings"]), [b"resolved"])
        # A node that had forgotten its counter would mint a dot again, and the write would vanish.
        for node in nodes:
            before = values(node.read(b"recent siblings")["siblings"])
            node.write(b"recent siblings", node.name.encode())
            self.assertEqual(values(node.read(b"recent siblings")["siblings"]), sorted([*before, node.name.encode()]))

    def check_key(self, nodes, entry):
        def replicas():
            return [outlines(each["siblings"]) for each in nodes[0].api(f"placement/{entry['key']}")["preference_list"]]

        if entry["is_expired"]:
            wait_for("the primaries have deleted the expired value",
                     lambda: [[each["deleted"] for each in replica] for replica in replicas()] == [[True], [True]])
        elif alive(entry["siblings"]) == entry["siblings"]:
            # Before any read, which would repair a hint that was not delivered.
            latest = entry["copies"]["n1"] or entry["copies"]["n2"]
            self.assertEqual(replicas(), [latest, latest], entry["key"])
        for node in nodes:
            self.assertEqual(contents(node.read(key_of(entry))["siblings"]), alive(entry["siblings"]), entry["key"])


class SheetsTest(StoredTest):
    def test_a_killed_node_has_the_values_and_content_types_of_its_segments_and_sheets(self):
        self.on_each("sheets", self.check_node)

    def check_node(self, sandbox, record):
        node = Node(sandbox, "n1", record["options"].split())
        for _ in range(2):  # the first stop folds the sheets into the release's segments
            found([node])
            for entry in record["keys"]:
                self.assertEqual(description_of(node, entry["key"].encode()), entry)
            self.assertEqual(sorted(each["key"] for each in pages(node, "keys", "keys")),
                             sorted(entry["key"] for entry in record["keys"] if entry["status"] != 404))
            self.check_integrity(node)
            node.stop()


class VotesTest(StoredTest):
    def test_strict_keys_keep_their_open_votes_versions_and_receipts(self):
        self.on_each("votes", self.check_cluster)

    def check_cluster(self, sandbox, record):
        nodes = [Node(sandbox, name, record["options"].split()) for name in NAMES]
        for node in nodes:
            node.start(nodes)
        settle(nodes)
        wait_for("all members vote", lambda: all(
            member.get("votes", True) for node in nodes for member in node.api("members")["members"]))
        for node in nodes:
            self.assertEqual(node.api("members")["strict_prefixes"], record["prefixes"])
            for entry in record["open"]:
                raw = node.call("GET", f"/api/v1/raw/{quoted(key_of(entry))}")
                self.assertEqual((raw.body.decode(), raw.headers["Content-Type"]), (entry["value"], entry["content_type"]))
            self.assertEqual([state_of(node, key_of(entry)) for entry in record["decided"]], record["decided"])
        self.assertEqual(increment(nodes[1]), record["increment"])
        self.assertGreater(nodes[1].write(b"lock/released", b"carol")["version"], record["released_version"])
        self.assertEqual([node.call("PUT", "/api/v1/kv/lock%2Fheld", b"renewed", {"If-Match": record["held_context"]}).status
                          for node in nodes], [200, 412, 412])


class ExportsTest(StoredTest):
    def test_an_import_gives_the_exported_values(self):
        self.on_each("exports", self.check_imports)

    def check_imports(self, sandbox, record):
        node = Node(sandbox, "n1", ["--replicas", 1])
        found([node])
        for name, exported in record.items():
            sandbox.ctl("import", name, "--url", node.url, *["--plain"] * ("sv" in name))
            self.assertEqual(all_values(node), exported, name)
            delete_all(node)


class OtherFilesTest(StoredTest):
    def test_no_file_of_a_release_has_changed(self):
        for release in sorted(RELEASES.iterdir()):
            self.assertEqual(checksums_of(release), (release / "SHA256SUMS").read_text())

    def test_only_the_last_release_is_upgraded_while_its_nodes_run(self):
        for archive in self.stored("stopped.tar.xz"):
            with self.unpacked(archive, {}) as sandbox, open(sandbox.folder / "n1/ringmaster.lock", "a") as lock:
                check = ["ringnode", "--check", "--name", "n1", "--data", "n1", "--http", "127.0.0.1:0", "--peer", "127.0.0.1:0"]
                self.assertEqual(sandbox.run(*check).returncode, 0)
                fcntl.flock(lock, fcntl.LOCK_EX)
                done = sandbox.run(*check)
                is_last = archive.with_name("interface").exists()
                self.assertEqual((done.returncode, "or stop all nodes" in done.stderr), (0, False) if is_last else (2, True))

    def test_a_store_of_the_first_release_that_was_set_aside_is_merged_also_if_it_is_damaged(self):
        archive = RELEASES / "e744c91b/stopped.tar.xz"
        merged = []
        for harm in "SELECT 1", "UPDATE records SET name = x'' WHERE area = (SELECT min(area) FROM records)":
            with self.unpacked(archive, {}) as sandbox:
                with closing(sqlite3.connect(sandbox.folder / "n1/ringmaster.db")) as store, store:
                    store.execute(harm)
                node = Node(sandbox, "new", ["--replicas", 1])
                found([node])
                (sandbox.folder / "n1").rename(node.data / "set-aside-1")
                code = sandbox.run("ringctl", "cluster", "merge", "new", "--yes", "--url", node.url).returncode
                stats = node.api("stats")
                merged.append((code, stats["keys"] + stats["tombstones"]))
        whole = merged[0][1]
        self.assertGreater(whole, 20)
        self.assertEqual(merged, [(0, whole), (1, whole - 1)])

    def test_a_backup_is_restored_into_a_new_cluster(self):
        for archive in self.stored("backup.tar.xz"):
            record = json.loads(archive.with_name("stopped.json").read_text())
            with self.unpacked(archive, record) as sandbox:
                node = NodeWithKeptConnection(sandbox, "new", ["--replicas", 1])
                found([node])
                sandbox.ctl("backup", "verify", "backup")
                sandbox.ctl("restore", "backup", "--users", "--yes", "--url", node.url)
                for entry in record["keys"]:
                    restored, expected = node.read(key_of(entry))["siblings"], alive(entry["siblings"])
                    self.assertEqual(values(restored), values(expected), entry["key"])
                    self.assertEqual(self.expiries(restored), self.expiries(expected), entry["key"])
                self.assertEqual(len(list(pages(node, "keys", "keys"))),
                                 sum(bool(values(alive(entry["siblings"]))) for entry in record["keys"]))
                self.check_access(node, record["access"])

    @staticmethod
    def expiries(siblings):
        return [each["expires_ms"] for each in siblings if "expires_ms" in each]

    def test_a_local_cluster_starts_from_its_cluster_json(self):
        for archive in self.stored("local.tar.xz"):
            record = json.loads(archive.with_name("local.json").read_text())
            with self.unpacked(archive, record) as sandbox:
                url = self.move_to_free_ports(sandbox, sandbox.folder / "local/cluster.json")
                sandbox.callback(sandbox.run, "ringctl", "cluster", "stop", "--dir", "local")
                sandbox.ctl("cluster", "start", "--dir", "local", "--detach")
                read = json.loads(sandbox.ctl("get", record["key"], "--json", "--url", url))
                self.assertEqual(contents(read["siblings"]), record["siblings"])
                node = Node(sandbox, "n1")
                node.http = url.removeprefix("http://")
                self.assertEqual(ring_of(node), record["ring"])
                self.assertEqual(node.api("stats")["change_log"]["capacity_bytes"], record["change_log_bytes"])

    def test_no_local_node_is_upgraded_beside_a_running_node_that_is_too_old(self):
        with self.unpacked(RELEASES / "1a3720ab/local.tar.xz", {}) as sandbox:
            local = sandbox.folder / "local"
            self.move_to_free_ports(sandbox, local / "cluster.json")
            sandbox.callback(sandbox.run, "ringctl", "cluster", "stop", "--dir", "local")
            before = (local / "n1/data/ringmaster.db").read_bytes()
            with open(shutil.copytree(local / "n1/data", local / "other/data") / "ringmaster.lock", "a") as lock:
                fcntl.flock(lock, fcntl.LOCK_EX)
                done = sandbox.run("ringctl", "cluster", "start", "--dir", "local", "--detach")
                other = sandbox.run("ringctl", "cluster", "start", "n1", "--dir", "local", "--program", "/bin/false")
            self.assertNotIn("rolling upgrade", other.stderr)
            self.assertNotEqual(done.returncode, 0)
            self.assertIn("or stop all nodes", done.stdout + done.stderr)
            self.assertEqual((local / "n1/data/ringmaster.db").read_bytes(), before)

    @staticmethod
    def move_to_free_ports(sandbox, path):
        file = json.loads(path.read_text())
        http, peer = (sandbox.free_port("127.0.0.1") for _ in range(2))
        file |= {"base_port": http - 1, "peer_base_port": peer - 1}
        file["nodes"][0] |= {"http": f"127.0.0.1:{http}", "peer": f"127.0.0.1:{peer}"}
        path.write_text(json.dumps(file))
        return f"http://127.0.0.1:{http}"


if __name__ == "__main__":
    unittest.main()
