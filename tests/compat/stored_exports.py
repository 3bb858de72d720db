# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes exports.tar.xz and exports.json: an export in each format, and the values that an import of it must give."""

from pathlib import Path

from processes import Json, Node, Sandbox, found, quoted
from stored_format import bytes_of, pack, save

# Each group is exported in the formats that can hold it, together with the earlier groups.
GROUPS = {
    "tsv": [(b"key", b"value"), (b"007", b"1.50"), (b"quoted", b'"a;b"'), (b"formula", b"=1+1"), (b"spaces", b" a, b "),
            ("größe 大".encode(), "ü€𝄞".encode())],
    "xlsx": [(b"lines", b"one\ntwo\tthree"), (b"markup", b"<a>&amp;</a>")],
    "csv csv.gz": [(b"\xfe binary", b"\x00\xff\r\n"), (b"empty", b"")],
    "jsonl jsonl.gz json": [(b"siblings", b"first"), (b"siblings", b"second"), (b"expires", b"in an hour")],
}


def all_values(node: Node) -> Json:
    """Returns all values as percent-encoded text, by key. The node must have only one page of keys."""
    keys = sorted(bytes_of(each, "key") for each in node.api("keys?limit=1000")["keys"])
    return {quoted(key): sorted(quoted(bytes_of(each, "value")) + (" with a TTL" if "ttl_s" in each else "")
                                for each in node.read(key)["siblings"] if not each.get("deleted")) for key in keys}


def delete_all(node: Node) -> None:
    for each in node.api("keys?limit=1000")["keys"]:
        key = bytes_of(each, "key")
        node.write(key, None, node.read(key)["context"])


def make(programs: Path, target: Path) -> None:
    with Sandbox(programs) as sandbox:
        node = Node(sandbox, "n1", ["--replicas", 1])
        found([node])
        record = {}
        for endings, pairs in GROUPS.items():
            for key, value in pairs:
                node.write(key, value, query="?ttl_s=3600" if key == b"expires" else "")
            for ending in endings.split():
                sandbox.ctl("export", f"export.{ending}", "--format", ending.removesuffix(".gz"), "--url", node.url)
                record[f"export.{ending}"] = all_values(node)
        pack(target / "exports.tar.xz", sandbox.folder, list(record))
        save(target / "exports.json", record)
