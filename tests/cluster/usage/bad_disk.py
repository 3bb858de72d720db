# SPDX-License-Identifier: GPL-3.0-or-later
"""Harms the files of a stopped node, as a failing disk does."""

import re
import sqlite3

SECTOR = 512
# How often a file is drawn. The others have a weight of 1.
WEIGHTS = {"ringmaster.db": 12, "ringmaster.db-wal": 12, "ringmaster.db-sheets": 12, "store.commit": 2}
# Most of a database is free pages and empty slots, so half of the harm aims at one of these.
TARGETS = rb"plain/\d+|cart|count|lock/|members|actor|cluster se|promise|ring history|reap rounds|identity|digest"


def files_of(node):
    return {path.name: path.read_bytes() for path in sorted(node.data.iterdir()) if path.is_file()}


def place_in(content, chance):
    targets = [found.start() for found in re.finditer(TARGETS, content)]
    if targets and chance.random() < 0.5:
        return max(0, min(len(content) - 1, chance.choice(targets) + chance.randrange(-12, 60)))
    return chance.randrange(len(content))


def flip_a_bit(content, _older, chance):
    at = place_in(content, chance)
    return content[:at] + bytes([content[at] ^ 1 << chance.randrange(8)]) + content[at + 1:]


def spoil_a_sector(content, _older, chance):
    at = place_in(content, chance) // SECTOR * SECTOR
    size = len(content[at:at + SECTOR])
    return content[:at] + chance.choice([bytes(size), chance.randbytes(size)]) + content[at + size:]


def cut_short(content, _older, chance):
    return content[:place_in(content, chance)]


def empty(_content, _older, _chance):
    return b""


def put_back(_content, older, chance):
    return chance.choice(older)


HARMS = [flip_a_bit, spoil_a_sector, cut_short, empty, put_back]


def harm_one_file(node, earlier_folders, chance):
    """Changes one file in place, so that it keeps its inode. Returns what was done."""
    files = files_of(node)
    harm = chance.choice(HARMS)
    older = {}
    for folder in earlier_folders:
        for name, content in folder.items():
            if content != files.get(name):
                older.setdefault(name, []).append(content)
    names = sorted(older if harm is put_back else (name for name in files if files[name]))
    name, = chance.choices(names, [WEIGHTS.get(name, 1) for name in names])
    (node.data / name).write_bytes(harm(files.get(name), older.get(name), chance))
    return f"{harm.__name__} {name}"


def spoil_a_block(node, prefix):
    """Zeroes names in one block beyond correction, also while the node runs. Returns the keys of the block."""
    path = node.data / "ringmaster.db"
    database = sqlite3.connect(f"file:{path}?immutable=1", uri=True)
    blocks = [row[0] for row in database.execute("SELECT bytes FROM blocks WHERE length(bytes) < 4000")]
    database.close()
    block = max(blocks, key=lambda each: each.count(prefix))
    with path.open("r+b") as file:
        for found in re.finditer(re.escape(block[:64]), file.read()):
            file.seek(found.start() + 40)
            file.write(bytes(16))
    return re.findall(re.escape(prefix) + rb"\d{4}", block)
