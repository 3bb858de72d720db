# SPDX-License-Identifier: GPL-3.0-or-later
"""Nothing that is stored or sent depends on the locale. Turkish has a decimal comma, its own order, and an I without a dot."""

import subprocess
import unittest

from resp import Resp
from usage import Usage

SCRIPTS = {
    "redis.call('set', KEYS[1], '9.5') redis.call('set', KEYS[1], tonumber(redis.call('get', KEYS[1])) - 1) "
    "return redis.call('get', KEYS[1])": b"8.5",
    "return 1.5 .. ' ' .. tostring('0.25' * 2) .. string.format(' %.2f %g', 1234.5, 0.1)": b"1.5 0.5 1234.50 0.1",
    "return tostring(tonumber('1,5'))": b"nil",
    "local t = {'b', 'A', 'a', 'B', '_'} table.sort(t) return table.concat(t)": b"AB_ab",
    "return tostring('a' < 'B')": b"false",
    "return ('i'):upper() .. ('I'):lower() .. ('\\228'):upper()": b"Ii\xe4",
    "return (('a\\228\\195\\164'):gsub('%a', '.'))": b".\xe4\xc3\xa4",
}


class Locale(Usage):
    def speak_turkish(self, encoding):
        name = f"tr_TR.{encoding}"
        subprocess.run(["localedef", "-i", "tr_TR", "-f", encoding, self.box.folder / name], check=True)
        self.box.environment |= {"LOCPATH": str(self.box.folder), "LC_ALL": name, "LANGUAGE": "tr"}
        self.assertEqual(self.said(0, "decimal_point", program="/usr/bin/locale"), ",\n")

    def test_a_node_and_ringctl(self):
        for letter, encoding in ("n", "UTF-8"), ("m", "ISO-8859-9"):
            self.speak_turkish(encoding)
            node = self.cluster("--replicas", 1, size=1, letter=letter)[0]
            client = Resp(self.box, node.redis)
            self.assertEqual({script: client("EVAL", script, 1, "k") for script in SCRIPTS}, SCRIPTS)
            self.assertEqual(client("INCRBYFLOAT", "k", "1000.25"), b"1008.75")
            self.assertNotRegex(node.call("GET", "/metrics").body, rb"(?m)^[^#].* \d+,\d+$")

            self.box.ctl("import", self.save("ıİ.jsonl", f'{{"key": "ıİ{letter}", "value": "1234.5"}}\n'))
            self.assertEqual(node.read(f"ıİ{letter}".encode())["siblings"][0]["value"], "1234.5")
            for command in ["get", f"ıİ{letter}"], ["import", "missing.jsonl", "--json"], ["keys", "--json"]:
                turkish, plain = (self.box.run("ringctl", *command, environment=each) for each in ({}, {"LC_ALL": "C"}))
                self.assertEqual((turkish.returncode, turkish.stdout), (plain.returncode, plain.stdout))


if __name__ == "__main__":
    unittest.main()
