# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports and exports with a real node, and with workbooks of another program."""

import gzip
import json
import subprocess
import unittest

from usage import Usage


class Files(Usage):
    def openpyxl(self, script):
        return subprocess.check_output(["/usr/bin/python3", "-c", "import openpyxl\nfrom datetime import *\n" + script],
                                       cwd=self.box.folder, text=True)

    def previewed(self, *arguments):
        first = json.loads(self.box.ctl("import", "--dry-run", "--json", *arguments))["first"]
        return [record["value"] for record in first]

    def test_a_workbook_gives_numbers_as_stored_and_dates_in_iso(self):
        self.openpyxl("""book = openpyxl.Workbook()
book.active.append(['Read me'])
sheet = book.create_sheet('Stock')
for row in [['Stock'], [], ['Key', 'Value'],
            *enumerate(['007', 4.2, date(2024, 2, 1), datetime(2024, 2, 1, 9, 30), time(9, 30), True, None])]:
    sheet.append(row)
book.create_sheet('Other').append(['k1', 'v1'])
book.save('a.xlsx')""")
        self.assertEqual(self.previewed("a.xlsx"), ["007", "4.2", "2024-02-01", "2024-02-01T09:30:00", "09:30:00", "TRUE", ""])
        self.assertEqual(self.previewed("a.xlsx", "--sheet", "other"), ["v1"])

    def test_an_export_follows_its_name_and_keeps_formulas_text(self):
        self.serve().write(b"sum", b"=1+1")
        self.assertIn(".xlsx", self.said(0, "export", "a.csv.gz"))
        self.assertEqual(gzip.decompress((self.box.folder / "a.csv.gz").read_bytes()), b"sum,=1+1\n")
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


if __name__ == "__main__":
    unittest.main()
