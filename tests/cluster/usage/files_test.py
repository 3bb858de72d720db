# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports and exports with a real node, and with workbooks of another program."""

import csv
import gzip
import io
import json
import random
import subprocess
import unittest
import zipfile

from usage import Usage

SCHEMAS = "http://schemas.openxmlformats.org/"


def relation(kind, target):
    return (f'<Relationships xmlns="{SCHEMAS}package/2006/relationships"><Relationship Id="a" '
            f'Type="{SCHEMAS}officeDocument/2006/relationships/{kind}" Target="{target}"/></Relationships>')


class Files(Usage):
    def openpyxl(self, script):
        return subprocess.check_output(["/usr/bin/python3", "-c", "import openpyxl\nfrom datetime import *\n" + script],
                                       cwd=self.box.folder, text=True)

    def previewed(self, *arguments):
        first = json.loads(self.box.ctl("import", "--dry-run", "--json", *arguments))["first"]
        return [record["value"] for record in first]

    def test_a_workbook_gives_numbers_and_dates_in_iso(self):
        self.openpyxl("""book = openpyxl.Workbook()
book.active.append(['Read me'])
sheet = book.create_sheet('Stock')
for row in [['Stock'], [], ['Key', 'Value'],
            *enumerate(['007', 4.2, date(2024, 2, 1), datetime(2024, 2, 1, 9, 30), time(9, 30), True, None, 1067])]:
    sheet.append(row)
sheet['B11'].number_format = '00000'
book.create_sheet('Other').append(['k1', 'v1'])
book.save('a.xlsx')""")
        self.assertEqual(self.previewed("a.xlsx"),
                         ["007", "4.2", "2024-02-01", "2024-02-01T09:30:00", "09:30:00", "TRUE", "", "01067"])
        self.assertEqual(self.previewed("a.xlsx", "--sheet", "other"), ["v1"])

    def test_a_workbook_is_found_by_its_relations_and_gives_the_shortest_decimals(self):
        numbers = {"19.989999999999998": "19.99", "1001.0": "1001", "1.001E3": "1001", "7.0000000000000007E-2": "0.07",
                   "1E+23": "1" + "0" * 23, "1e-7": "0.0000001", "-0.0": "0", "0.30000000000000004": "0.30000000000000004",
                   "9007199254740993": "9007199254740993"}
        rows = "".join(f'<row><c r="A{n}"><v>{n}</v></c><c r="B{n}"><v>{v}</v></c></row>' for n, v in enumerate(numbers, 1))
        with zipfile.ZipFile(self.box.folder / "a.xlsx", "w") as book:
            book.writestr("_rels/.rels", relation("officeDocument", "/book/main.xml"))
            book.writestr("book/main.xml", '<workbook><sheets><sheet name="one" id="a"/></sheets></workbook>')
            book.writestr("book/_rels/main.xml.rels", relation("worksheet", "../my%20sheet.xml"))
            book.writestr("my sheet.xml", f"<worksheet><sheetData>{rows}</sheetData></worksheet>")
        self.assertEqual(self.previewed("a.xlsx"), list(numbers.values()))

    def test_a_merged_cell_stands_for_all_that_it_covers(self):
        self.openpyxl("""book = openpyxl.Workbook()
for row in [['Prices'], ['sku', 'net', 'gross'], [None, 'EUR', 'EUR'], ['P-1', 4, 5], ['P-2', None, 6], ['Tools'], ['P-3', 7]]:
    book.active.append(row)
for cells in ['A1:C1', 'A2:A3', 'B4:B5', 'A6:C6', 'B7:C7']:
    book.active.merge_cells(cells)
book.save('a.xlsx')""")
        self.assertEqual(self.previewed("a.xlsx", "--value-column", "net"), ["4", "4", "7"])
        self.assertEqual(self.previewed("a.xlsx", "--value-column", "gross"), ["5", "6", "7"])

    def test_a_table_of_keys_and_values_is_imported_whole_or_not_at_all(self):
        seed = 67
        print("seed", seed)
        draw = random.Random(seed)
        keys = ["theme", "name", "status", "id", "price", "user:1", "user:2", "tenant|1", "tenant|2", "a b", "größe"]
        values = ["dark", "ok", "Nom", "Prix", "20", "35", "", '{"a":1}', "x, y", "a;b", '"quoted"', "2024-01-01"]
        for _ in range(60):
            rows = [[key, draw.choice(values)] for key in draw.sample(keys, draw.randint(1, 5))]
            text = io.StringIO()
            csv.writer(text, lineterminator="\n").writerows(rows)
            file = self.save("a.csv", text.getvalue())
            is_doubted = self.box.run("ringctl", "import", "--dry-run", file).returncode == 2
            options = ["--no-header", "--separator", ","] if is_doubted else []
            self.assertEqual(self.previewed(file, *options), [value for _, value in rows], rows)
        self.serve()
        file = self.save("a.csv", "status,ok\nuser:1,1\nuser:2,2\n")
        self.assertIn("--header", self.said(2, "import", file))
        self.assertEqual(self.box.ctl("keys"), "")
        self.said(0, "import", file, "--no-header")
        self.assertEqual(len(self.box.ctl("keys").split()), 3)

    def test_a_dry_run_refuses_what_the_import_refuses(self):
        large = self.save("large.csv", "k1," + "v" * 2_000_000)
        self.assertIn("--max-value-bytes", self.said(0, "import", "--dry-run", large))
        self.serve("--max-value-bytes", 3_000_000, "--strict", "lock/")
        for record, cause in [({"key": "a", "value": "v" * 3_000_001}, "takes up to 3000000"),
                              ({"key_base64": "/3JpbmdtYXN0ZXIveA==", "value": "v"}, "belong to the cluster"),
                              ({"key": "b", "values": [{"value": str(n)} for n in range(101)]}, "100 siblings"),
                              ({"key": "lock/a", "values": [{"value": "1"}, {"value": "2"}]}, "strict")]:
            file = self.save("a.jsonl", json.dumps(record))
            self.assertIn(cause, self.said(1, "import", "--dry-run", file))
            self.assertNotEqual(self.box.run("ringctl", "import", file).returncode, 0, cause)
        self.assertNotIn("warning", self.said(0, "import", "--dry-run", large))
        self.said(0, "import", large)

    def test_a_row_that_may_be_no_record_is_asked_about(self):
        self.serve()
        for row in "Total,1", "key,value":
            file = self.save("in.csv", f"key,value\na,1\n{row}\n".encode("utf-16"))
            self.assertIn("--key-column 1", self.said(2, "import", file))
            self.assertEqual(self.box.ctl("keys"), "")
        self.assertIn("2 keys", self.said(0, "import", file, "--key-column", 1))
        self.assertEqual(self.box.ctl("get", "a"), "1")

    def test_an_export_follows_its_name_and_keeps_formulas_text(self):
        self.serve().write(b"sum", b"=1+1")
        self.assertIn("use xlsx", self.said(6, "export", "a.csv.gz"))
        self.assertFalse((self.box.folder / "a.csv.gz").exists())
        self.said(0, "export", "a.jsonl.gz")
        self.assertIn(b"=1+1", gzip.decompress((self.box.folder / "a.jsonl.gz").read_bytes()))
        self.said(0, "export", "a.xlsx")
        self.assertEqual(self.openpyxl("c = openpyxl.open('a.xlsx').active['B2']; print(c.data_type, c.value)"), "s =1+1\n")
        self.said(2, "export", "a.csv.zst")

    def test_a_file_that_is_refused_at_its_end_writes_nothing(self):
        self.serve()
        rows = b"".join(b"k%d,v\n" % i for i in range(50_000))
        for content, cause in [(rows + "k,Москва\n".encode("cp1251"), "--encoding"), (gzip.compress(rows)[:-9], "cut short"),
                               (gzip.compress(b"k,v\n" + b"\n" * (80 << 20)), "limit")]:
            self.assertIn(cause, self.said(2, "import", self.save("a.csv", content)))
        self.assertEqual(self.box.ctl("keys"), "")

    def test_a_repeated_key_is_counted_and_named(self):
        self.serve()
        self.assertIn("2 records repeat the key of an earlier one: k1.",
                      self.said(0, "import", self.save("a.csv", "k1,a\nk2,b\nk1,c\nk1,d\n")))
        self.assertEqual(self.box.ctl("get", "k1", "--raw"), "d")

    def test_the_last_letter_counts_in_an_encoding_with_accents(self):
        self.serve()
        for encoding, word in ("windows-1255", "שלום"), ("windows-1258", "Hanoi"):
            for suffix, pack in ("csv", bytes), ("csv.gz", gzip.compress):
                file = self.save(f"a.{suffix}", pack(f"key,value\n{encoding}{suffix},{word}".encode(encoding)))
                self.said(0, "import", file, "--encoding", encoding)
                self.assertEqual(self.box.ctl("get", encoding + suffix).strip(), word)

    def test_a_backslash_that_becomes_a_yen_sign_is_noted(self):
        self.serve()
        file = self.save("a.csv", "key,value\npath,C:\\表\n".encode("cp932"))
        self.assertIn("windows-31j keeps both", self.said(0, "import", file, "--encoding", "shift_jis", "--dry-run"))
        self.assertNotIn("keeps both", self.said(0, "import", file, "--encoding", "windows-31j"))
        self.assertEqual(self.box.ctl("get", "path").strip(), "C:\\表")


if __name__ == "__main__":
    unittest.main()
