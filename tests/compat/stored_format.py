# SPDX-License-Identifier: GPL-3.0-or-later
"""What the maker of a release's files and their tests share: the archives, and the form in which answers are compared."""

import base64
import hashlib
import json
import subprocess
from collections.abc import Sequence
from pathlib import Path

from processes import Json, Node

RELEASES = Path(__file__).resolve().parent / "releases"
NAMES = ("n1", "n2", "n3")


def pack(archive: Path, folder: Path, names: Sequence[str]) -> None:
    subprocess.run(["tar", "-cJf", archive, "-C", folder, "--sort=name", "--owner=0", "--group=0", "--numeric-owner",
                    "--exclude=node.log", "--exclude=node.pid", *names], check=True)


def unpack(archive: Path, folder: Path) -> None:
    subprocess.run(["tar", "-xJf", archive, "-C", folder, "--no-same-owner"], check=True)


def checksums_of(release: Path) -> str:
    """Returns the text of the release's SHA256SUMS."""
    files = sorted(path for path in release.rglob("*") if path.is_file() and path.name != "SHA256SUMS")
    return "".join(f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.relative_to(release)}\n" for path in files)


def save(path: Path, record: dict[str, Json]) -> None:
    """Writes JSON with one line for each entry of a list or a table."""
    def text(value: Json) -> str:
        if isinstance(value, list) and value:
            return "[\n" + ",\n".join(f"  {json.dumps(each)}" for each in value) + "]"
        return json.dumps(value)
    path.write_text("{\n" + ",\n".join(f"{json.dumps(name)}: {text(value)}" for name, value in record.items()) + "\n}\n")


def bytes_of(answer: Json, field: str) -> bytes:
    return str(answer[field]).encode() if field in answer else base64.b64decode(answer[f"{field}_base64"])


def only(answer: Json, *fields: str) -> Json:
    """A later release may add fields, so comparisons name those that count."""
    return {field: answer[field] for field in fields if field in answer}


def versions(siblings: Json, *fields: str) -> Json:
    return sorted((only(each, "dot", *fields) for each in siblings), key=lambda each: str(each["dot"]))


def contents(siblings: Json) -> Json:
    return versions(siblings, "value", "value_base64", "deleted", "written_ms", "expires_ms", "clock")


def outlines(siblings: Json) -> Json:
    return versions(siblings, "deleted", "bytes")


def changes_of(node: Node, since: str) -> Json:
    changes = []
    while True:
        page = node.api(f"changes?since={since}&wait_ms=0")
        changes += [only(each, "token", "key", "key_base64") | {"siblings": contents(each["siblings"])}
                    for each in page["changes"]]
        since = page["token"]
        if not page["more"]:
            return changes


def users_of(node: Node) -> Json:
    return [only(each, "user", "role", "has_password") | {"grants": [only(one, "prefix", "role") for one in each["grants"]]}
            for each in node.api("users")["users"]]


def tokens_of(node: Node) -> Json:
    return [only(each, "id", "user", "label", "created", "expires") for each in node.api("tokens")["tokens"]]


def ring_of(node: Node) -> Json:
    members = node.api("members")
    return only(members, "cluster", "replicas", "read_quorum", "write_quorum", "partitioner") | {
        "members": [only(each, "name", "id", "zone", "capacity") for each in members["members"]],
        "tokens": [[each["slot"], each["node"]] for each in node.api("ring")["tokens"]]}
