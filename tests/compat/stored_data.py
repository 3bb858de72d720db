# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a release's programs store data, and records what these programs say about it.

Three nodes keep two replicas of each key, so each holds other keys. n3 stops early, so the others hold hints for it."""

import json
import signal
from pathlib import Path

from processes import Failure, Json, Node, Refused, Sandbox, found, quoted, settle, wait_for
from stored_format import NAMES, changes_of, contents, only, outlines, pack, ring_of, save, tokens_of, users_of

TEN_YEARS = 315_360_000  # the longest TTL, in seconds
PASSWORD = "password of a fixture"
CONFLICT = b"siblings"


class Writer:
    """Writes through all running nodes in turn, and remembers the keys."""

    def __init__(self, nodes: list[Node]) -> None:
        self.nodes = nodes
        self.keys: dict[bytes, str] = {}  # with the context of the last replace()

    def node_for(self, key: bytes) -> Node:
        self.keys.setdefault(key, "")
        self.nodes = self.nodes[1:] + self.nodes[:1]
        return self.nodes[0]

    def add(self, key: bytes, *values: bytes | None, query: str = "") -> None:
        for value in values:
            self.node_for(key).write(key, value, query=query)

    def replace(self, key: bytes, *values: bytes | None) -> None:
        for value in values:
            answer = self.node_for(key).write(key, value, self.keys.get(key, ""), "?return=siblings")
            self.keys[key] = answer["context"]

    def write_each_kind(self, prefix: bytes, has_ttl: bool) -> None:
        for number in range(6):
            self.add(prefix + b"plain %d" % number, prefix + b"value %d" % number)
        self.add(prefix + b"\x00\xff\xfe binary/%+", bytes(range(256)))
        self.add(prefix + "größe 大".encode(), "ü€𝄞".encode())
        self.add(prefix + b"empty", b"")
        self.add(prefix + CONFLICT, b"first", b"second", b"third")
        self.add(prefix + b"tombstone beside a value", b"stays", None)
        self.replace(prefix + b"replaced", b"old", b"newer", b"newest")
        self.replace(prefix + b"deleted", b"gone", None)
        self.replace(prefix + b"deleted and written again", b"gone", None, b"back")
        if has_ttl:
            self.add(prefix + b"ttl", b"for ten years", query=f"?ttl_s={TEN_YEARS}")


def placement(node: Node, key: bytes) -> Json:
    return node.api(f"placement/{quoted(key)}")["preference_list"]


def key_of(owner: Node, asked: Node, stem: bytes) -> bytes:
    """Returns a key of which `owner` is a primary. REQUIRES: all nodes run."""
    keys = (stem + b" %d" % number for number in range(100))
    return next(key for key in keys if owner.name in [each["node"] for each in placement(asked, key)])


def held_by(node: Node, key: bytes, role: str) -> Json:
    return outlines(sibling for each in placement(node, key) if (each["node"], each["role"]) == (node.name, role)
                    for sibling in each["siblings"])


def add_users(node: Node) -> Json:
    node.api("users/writer", "PUT", {"role": "writer", "password": PASSWORD})
    node.api("users/shop", "PUT", {"role": "none"})
    node.api("users/shop/grants/cart", "PUT", {"role": "writer"})
    node.api("users/removed", "PUT", {"role": "admin", "password": PASSWORD})
    node.api("users/removed", "DELETE")
    valid, revoked = (node.api("tokens", "POST", {"user": "shop", "ttl_s": TEN_YEARS, "label": label})
                      for label in ("valid", "revoked"))
    node.api(f"tokens/{revoked['id']}", "DELETE")
    return {"users": users_of(node), "tokens": tokens_of(node), "password": PASSWORD, "valid_token": valid["token"],
            "revoked_token": revoked["token"]}


def make_recording(sandbox: Sandbox, node: Node, target: Path) -> None:
    recorder = sandbox.spawn([sandbox.programs / "ringctl", "record", target, "--keys", "--max-events", 100, "--url", node.url],
                             sandbox.folder / "record.log")
    wait_for("the recording is full", lambda: node.read(b"folded " + CONFLICT) and recorder.poll() is not None)
    if recorder.returncode != 0:
        raise Failure(f"ringctl record ended with {recorder.returncode}")


def make_cluster(programs: Path, target: Path, name: str, how: signal.Signals, is_first_release: bool) -> None:
    """Writes NAME.tar.xz and NAME.json. The first release has no TLS, users, TTLs, change log, backups or recordings."""
    later = not is_first_release
    with Sandbox(programs) as sandbox:
        options = ["--cluster", "stored", "--replicas", "2", "--tokens", "8", "--reap-after", "0"]
        options += ["--change-log", "1M"] if later else []
        if later:
            sandbox.use_tls()
        nodes = n1, n2, n3 = [Node(sandbox, each, options) for each in NAMES]
        found(nodes)
        writer = Writer(list(nodes))
        writer.write_each_kind(b"folded ", later)
        writer.add(b"long " + b"k" * 300, b"a value of several pages. " * 200)
        access = add_users(n1) if later else None
        # A clean stop folds the journal into the keyed table. A killed node then has data in both.
        for node in nodes:
            node.stop()
        for node in nodes:
            node.start(nodes)
        settle(nodes)
        writer.write_each_kind(b"recent ", later)
        outdated, deleted, expired = (key_of(n3, n1, stem) for stem in (b"outdated on n3", b"deleted without n3", b"expired"))
        writer.replace(outdated, b"old")
        writer.replace(deleted, b"old")
        ring = ring_of(n1)
        if later and how == signal.SIGTERM:
            make_recording(sandbox, n1, target / "recording.jsonl")

        copies = {"n3": {key: held_by(n3, key, "primary") for key in writer.keys}}
        changes = {"n3": changes_of(n3, "oldest") if later else []}
        n3.stop(how)
        writer.nodes = running = [n1, n2]
        settle(running)
        writer.write_each_kind(b"hinted ", later)
        writer.replace(outdated, b"new")
        writer.replace(deleted, None)
        if later:
            # Nobody deletes this value while one of its primaries is down.
            writer.add(expired, b"for a second", query="?ttl_s=1")
            wait_for("the value has expired", lambda: not n1.read(expired, "?r=1")["siblings"])
        keys = [describe(key, running, copies["n3"].get(key, []), later) | {"is_expired": key == expired} for key in writer.keys]
        changes |= {node.name: changes_of(node, "oldest") if later else [] for node in running}
        conflict = b"folded " + CONFLICT
        context = {"key": conflict.decode(), "context": n1.read(conflict)["context"]} if later else None
        hint_counts = {node.name: node.api("hints")["count"] for node in running} | {"n3": 0}
        if later and how == signal.SIGTERM:
            sandbox.ctl("backup", "backup", "--url", n1.url)
            pack(target / "backup.tar.xz", sandbox.folder, ["backup"])
        for node in running:
            node.end(how)
        pack(target / f"{name}.tar.xz", sandbox.folder, NAMES)
        save(target / f"{name}.json", {"options": " ".join(options), "ring": ring, "access": access, "context": context,
                                       "hint_counts": hint_counts, "keys": keys,
                                       "changes": [{"node": node} | each for node in NAMES for each in changes[node]]})


def describe(key: bytes, running: list[Node], on_n3: Json, shows_hints: bool) -> Json:
    """`siblings` is what a read returns; `copies` and `hints` outline what each node's disk holds."""
    try:
        read = running[0].read(key)
    except Refused:  # two answers prove that a key is absent only if both are from primaries
        read = running[0].read(key, "?r=1")
    if shows_hints:
        hints = {node.name: outlines(node.api(f"reaping/{quoted(key)}")["hinted"]["siblings"]) for node in running}
    else:  # a primary may keep a hint too, but the first release only counts these
        hints = {node.name: held for node in running if (held := held_by(node, key, "fallback"))}
    return {"key": quoted(key),
            "siblings": contents(read["siblings"]),
            "copies": {node.name: held_by(node, key, "primary") for node in running} | {"n3": on_n3},
            "hints": hints}


def make_local_cluster(programs: Path, target: Path) -> None:
    """Writes local.tar.xz, a folder with cluster.json, and local.json."""
    with Sandbox(programs) as sandbox:
        sandbox.callback(sandbox.run, "ringctl", "cluster", "stop", "--dir", "local")
        sandbox.ctl("cluster", "start", "--dir", "local", "--nodes", 1, "--replicas", 1, "--zones", "east", "--change-log", "1M",
                    "--base-port", 0, "--detach")
        node = Node(sandbox, "n1")
        node.http = json.loads((sandbox.folder / "local/cluster.json").read_text())["nodes"][0]["http"]
        node.write(b"greeting", b"hello")
        read = node.read(b"greeting")
        save(target / "local.json", only(read, "key") | {
            "siblings": contents(read["siblings"]), "ring": ring_of(node),
            "change_log_bytes": node.api("stats")["change_log"]["capacity_bytes"]})
        sandbox.ctl("cluster", "stop", "--dir", "local")
        pack(target / "local.tar.xz", sandbox.folder, ["local"])


def make(programs: Path, target: Path, is_first_release: bool) -> None:
    make_cluster(programs, target, "stopped", signal.SIGTERM, is_first_release)
    make_cluster(programs, target, "killed", signal.SIGKILL, is_first_release)
    if not is_first_release:
        make_local_cluster(programs, target)
