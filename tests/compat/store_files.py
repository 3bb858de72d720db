# SPDX-License-Identifier: GPL-3.0-or-later
"""Looks into a data folder without the programs, so that the maker of a compat set can verify what it has stored.

resources/manual/internals/formats.md specifies these files."""

import io
import shutil
import sqlite3
import tempfile
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

from processes import Failure

SLOTS = 65536
VOTES_AREA = 65542


def require(condition: object, what: str) -> None:
    if not condition:
        raise Failure(f"the compat set would prove nothing, because this is false: {what}")


def files_with(folder: Path, text: bytes) -> set[str]:
    return {path.name for path in folder.iterdir() if path.is_file() and text in path.read_bytes()}


def blobs(folder: Path, query: str) -> list[bytes]:
    """Queries a copy of the database, because SQLite would checkpoint the log of the original."""
    with tempfile.TemporaryDirectory() as copy:
        for path in (folder / "ringmaster.db", folder / "ringmaster.db-wal"):
            if path.exists():
                shutil.copy(path, copy)
        with closing(sqlite3.connect(Path(copy, "ringmaster.db"))) as database:
            return [row[0] for row in database.execute(query)]


def table_holds(folder: Path, table: str, text: bytes) -> bool:
    return any(text in blob for blob in blobs(folder, f"SELECT bytes FROM {table}"))


def read_varint(row: io.BytesIO) -> int:
    byte = row.read(1)[0]
    return byte if byte < 0x80 else byte - 0x80 + (read_varint(row) << 7)


def journal_changes(folder: Path) -> Iterator[tuple[int, bytes, bytes]]:
    """Yields area, name and value, the oldest change first. A removal has an empty value."""
    for blob in blobs(folder, "SELECT changes FROM journal WHERE seq > 0 ORDER BY seq"):
        row = io.BytesIO(blob)
        row.read(1)  # the format
        while row.tell() < len(blob):
            area, name = read_varint(row), row.read(read_varint(row))
            value = row.read(read_varint(row)) if row.read(1)[0] & 1 else b""
            row.read(9 if area < SLOTS else 0)  # the change of the slot's summary
            yield area, name, value


def is_only_a_vote(folder: Path, key: bytes, value: bytes) -> bool:
    latest = {area: stored for area, name, stored in journal_changes(folder) if name == key}
    return ({area for area, stored in latest.items() if value in stored} == {VOTES_AREA}
            and not table_holds(folder, "blocks", value))
