# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes sheets.tar.xz and sheets.json: a node that was killed with keys in segments, in the journal and on sheets.

The node has no peer, so no repair can hide what a later build fails to read."""

import hashlib
import random
import signal
from pathlib import Path

from processes import Json, Node, Sandbox, found, quoted, wait_for
from store_files import files_with, require, table_holds
from stored_format import pack, save, versions

SHEET_FILE = "ringmaster.db-sheets"
CONTENT_TYPES = ("image/png", "text/html; charset=utf-8", "application/vnd.shop+json", "")
LARGE = random.Random(0).randbytes(11_000)  # too large for a block or a sheet, and packing does not shrink it
PACKABLE = b" repeats itself, so the store packs it." * 300


def description_of(node: Node, key: bytes) -> Json:
    raw = node.call("GET", f"/api/v1/raw/{quoted(key)}")
    described = {"key": key.decode(), "status": raw.status, "siblings": versions(node.read(key)["siblings"], "written_ms")}
    if raw.status == 200:
        described |= {"content_type": raw.headers["Content-Type"], "sha256": hashlib.sha256(raw.body).hexdigest()[:16]}
    return described


def replace(node: Node, key: bytes, value: bytes | None, content_type: str = "") -> None:
    headers = {"X-Ring-Context": node.read(key)["context"], "Content-Type": content_type}
    node.api(f"kv/{quoted(key)}", "DELETE" if value is None else "PUT", value,
             {name: text for name, text in headers.items() if text})


def write_layer(node: Node, layer: bytes, keys: list[bytes]) -> None:
    """Each value names its layer. One key gets a packed value, one a large value, one a sibling, and one a tombstone."""
    for number, key in enumerate(keys[:-4]):
        replace(node, key, b"%s \xff %s" % (layer, key), CONTENT_TYPES[number % len(CONTENT_TYPES)])
    replace(node, keys[-4], layer + PACKABLE, "text/plain")
    replace(node, keys[-3], layer + LARGE, "image/png")
    node.write(keys[-2], layer)
    replace(node, keys[-1], None)


def load_until_sheets_are_used(node: Node) -> None:
    """A store creates its sheet file after 1 MiB of writes in ten seconds."""
    for filler in b"12345":  # The store would write the same value again as a small patch.
        replace(node, b"load", bytes([filler]) * 250_000)

    def is_written_to_a_sheet() -> bool:
        replace(node, b"load", b"end of the load")
        return SHEET_FILE in files_with(node.data, b"end of the load")

    wait_for("the sheet file is in use", is_written_to_a_sheet)


def make(programs: Path, target: Path) -> None:
    with Sandbox(programs) as sandbox:
        options = ["--replicas", "1", "--reap-after", "0"]
        node = Node(sandbox, "n1", options)
        found([node])
        sandbox.ctl("cluster", "finalize", "--yes", "--url", node.url)  # a single node gets segments only on request
        keys = [b"key %d" % number for number in range(88)]
        for layer, chosen in ((b"first fold", keys[:80]), (b"second fold", keys[:40])):
            write_layer(node, layer, chosen)
            node.stop()  # folds the journal
            found([node])
        write_layer(node, b"in the journal", keys[:20])
        load_until_sheets_are_used(node)
        write_layer(node, b"on a sheet", keys[80:] + keys[:10])
        described = [description_of(node, key) for key in [*keys, b"load"]]
        node.stop(signal.SIGKILL)

        for layer in (b"first fold", b"second fold"):
            require(table_holds(node.data, "blocks", layer) and table_holds(node.data, "large_values", layer)
                    and not table_holds(node.data, "records", layer), f"the values of the {layer.decode()} are in segments")
        require(files_with(node.data, b"on a sheet") == {SHEET_FILE}, "only the sheet file has the last writes")
        require({each.get("content_type", "") for each in described} >= set(CONTENT_TYPES), "the content types are stored")
        pack(target / "sheets.tar.xz", sandbox.folder, [node.name])
        save(target / "sheets.json", {"options": " ".join(options), "keys": described})
