# SPDX-License-Identifier: GPL-3.0-or-later
"""Harms the files of a stopped node, as a failing disk does."""

import re
import sqlite3
from contextlib import closing

SECTOR = 512
# How often a file is drawn. The others have a weight of 1.
WEIGHTS = {"ringmaster.db": 12, "ringmaster.db-wal": 12, "ringmaster.db-sheets": 12, "store.commit": 2}
TABLES = ["blocks", "blocks", "blocks", "manifest", "records", "slots", "journal"]


def files_of(node):
    return {path.name: path.read_bytes() for path in sorted(node.data.iterdir()) if path.is_file()}


def rows_of(path, table):
    """The last column of each row, as far as the database file can be read without its log."""
    try:
        with closing(sqlite3.connect(f"file:{path}?immutable=1", uri=True)) as database:
            return [row[-1] for row in database.execute(f"SELECT * FROM {table}")]
    except sqlite3.DatabaseError:
        return []


def place_in(path, content, chance):
    """Most of a file is unused, so most harm aims at a row of the database, or at a recent key."""
    if path.name == "ringmaster.db" and (rows := rows_of(path, chance.choice(TABLES))):
        row = chance.choice(rows)
        targets = [content.find(row[:48]) + chance.randrange(-8, min(len(row), 400) + 1)]
    else:
        targets = [found.start() + chance.randrange(-12, 60) for found in re.finditer(rb"plain/|cart/|lock/", content)]
    if not targets or chance.random() < 0.25:
        return chance.randrange(len(content))
    return max(0, min(len(content) - 1, chance.choice(targets)))


def flip_a_bit(content, at, chance):
    return content[:at] + bytes([content[at] ^ 1 << chance.randrange(8)]) + content[at + 1:]


def spoil_a_sector(content, at, chance):
    at -= at % SECTOR
    size = len(content[at:at + SECTOR])
    return content[:at] + chance.choice([bytes(size), chance.randbytes(size)]) + content[at + size:]


def cut_short(content, at, _chance):
    return content[:at]


def empty(_content, _at, _chance):
    return b""


def harm_one_file(node, earlier_folders, chance):
    """Changes one file in place, so that it keeps its inode. Returns what was done."""
    def draw(names):
        return chance.choices(names, [WEIGHTS.get(name, 1) for name in names])[0]

    files = files_of(node)
    harm, = chance.choices([flip_a_bit, spoil_a_sector, cut_short, empty, None], [3, 3, 1, 1, 2])
    if harm is None:
        older = {name: content for name, content in chance.choice(earlier_folders).items() if content != files.get(name)}
        name = draw(list(older))
        (node.data / name).write_bytes(older[name])
        return f"put_back {name}"
    path = node.data / draw([name for name in files if files[name]])
    content = files[path.name]
    path.write_bytes(harm(content, place_in(path, content, chance), chance))
    return f"{harm.__name__} {path.name}"


def spoil_a_block(node, prefix):
    """Zeroes names in one block beyond correction, also while the node runs. Returns the keys of the block."""
    path = node.data / "ringmaster.db"
    block = max((row for row in rows_of(path, "blocks") if len(row) < 4000), key=lambda row: row.count(prefix))
    with path.open("r+b") as file:
        for found in re.finditer(re.escape(block[:64]), file.read()):
            file.seek(found.start() + 40)
            file.write(bytes(16))
    return re.findall(re.escape(prefix) + rb"\d{4}", block)
