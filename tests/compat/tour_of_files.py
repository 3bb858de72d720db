# SPDX-License-Identifier: GPL-3.0-or-later
"""What an import stores for a file, and what an export writes.

Only files with one right reading belong here, so that a later release may improve a guess: no first row that could be
a header or a record, no numbers of a workbook, and no line with only a byte order mark."""

import gzip
import json
import re
import zipfile

from facts import Facts
from processes import Node, Sandbox, found
from stored_exports import all_values, delete_all
from tour_of_ringctl import Ringctl

TABLE = b"sku,name,price\n017,tea,4.20\n018,milk,1\n"
# The arguments of the import, and the content of its file.
IMPORTS = {
    "header.csv": b'key,value\na,007\n"b,c","say ""hi""\nagain"\n',
    "records.csv": b"a,1\nb,2\na,3\n",
    "records.tsv": b'a\t5" disk\nb\t1,2\n',
    "semicolons.csv": b"\xef\xbb\xbfkey;value\r\na;4,20\r\n\r\nb;1\r\n",
    "declared.csv": b"sep=|\nkey|value\na|1,2\n",
    "utf16.tsv": "key\tvalue\r\ngröße\t大\r\n".encode("utf-16"),
    "western.csv": "key,value\nstraße,Grüße aus Köln\n".encode("cp1252"),
    "cyrillic.csv --encoding windows-1251": "a,чай\n".encode("cp1251"),
    "packed.csv.gz": gzip.compress(b"key,value\na,1\n"),
    "expiry.csv": b"key,value,expires_at\na,1,2001-01-01T00:00:00Z\nb,2,\n",
    "ttl.csv": b"key,value,ttl\na,1,3600\n",
    "life.csv --ttl-column life": b"key,value,life\na,1,1h\n",
    "names.csv --no-header": b"key,value\na,1\n",
    "title.csv --skip-lines 1 --header --separator : --quotes keep": b'Stock\nx:y\na:"1"\n',
    "plain.csv --plain": b"a, 1\nb, 2\n",
    "table.csv --key-column sku --value-column price": TABLE,
    "table.csv --key-column sku --row-as-json": TABLE,
    "table.csv --key-column sku --row-as-json --dry-run": TABLE,
    "records.jsonl": b'{"key": "a", "values": [{"value": "1"}, {"value": "2", "ttl_s": 3600}]}\n'
                     b'{"key_base64": "/g==", "value_base64": "AP8="}\n{"key": "b", "value": {"n": [1, true]}}\n',
    "array.json": b'[{"key": "a", "value": "1"},\n {"key": "b", "value": "2"}]',
    "pairs.json": b'[["a", "1"], ["b", "2"]]',
    "items.json": b'{"items": [{"key": "a", "value": "1"}]}',
    "map.json --format json-map": b'{"a": "1", "b": [2], "c": "3"}',
    "dynamodb.json --key-column pk+sk": b'{"Item": {"pk": {"S": "a"}, "sk": {"S": "b"}, "n": {"N": "7"}}}\n',
}


def note_import(ctl: Ringctl, node: Node, arguments: str) -> None:
    delete_all(node)
    ctl(f"import {arguments}")
    ctl.facts.add(f"import {arguments}: stores {json.dumps(all_values(node), separators=(',', ':'))}")


def exports(ctl: Ringctl, node: Node) -> None:
    delete_all(node)
    for key, value in (("a", "007"), ("b", 'say "hi", twice'), ("größe", "大")):
        node.write(key.encode(), value.encode())
    folder = ctl.sandbox.folder
    ctl.each("export out.csv; export out.tsv; export out.jsonl.gz; export out.json --format json; export out.xlsx")
    for name in ("out.csv", "out.tsv"):
        lines = (folder / name).read_bytes().decode().splitlines(keepends=True)
        ctl.facts.add(f"{name} has the lines {sorted(line for line in lines if line.strip() != chr(0xfeff))}")
    records = {"out.json": json.loads((folder / "out.json").read_bytes()),
               "out.jsonl.gz": map(json.loads, gzip.decompress((folder / "out.jsonl.gz").read_bytes()).splitlines())}
    ctl.facts.update(f"{name} has {sorted((each['key'], each['value']) for each in records[name])}" for name in records)
    with zipfile.ZipFile(folder / "out.xlsx") as workbook:
        parts = "".join(workbook.read(name).decode() for name in workbook.namelist())
    ctl.facts.update(f"out.xlsx has the text {text}" for text in re.findall(r"<t(?: [^>]*)?>(\w+)</t>", parts))
    note_import(ctl, node, "out.xlsx --sheet 1")


def tour(sandbox: Sandbox, facts: Facts) -> None:
    node = Node(sandbox, "n1", ["--replicas", 1])
    found([node])
    ctl = Ringctl(sandbox, facts, node)
    for arguments, content in IMPORTS.items():
        (sandbox.folder / arguments.split()[0]).write_bytes(content)
        note_import(ctl, node, arguments)
    exports(ctl, node)
