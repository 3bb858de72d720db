# SPDX-License-Identifier: GPL-3.0-or-later
"""tests/support/report_skips turns skips into ctest's "skipped", or into failures."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

REPORT_SKIPS = Path(__file__).resolve().parents[2] / "support/report_skips"
PASS = "PASS   : A::one()\n"
SKIP = "SKIP   : A::two(a row) no tool\n"
OTHER_SKIP = "SKIP   : A::two(other) no tool\n"
ALLOWED = "# A::two(other)  # commented out\nA::two(a row)   # the reason\n"


class ReportSkipsTest(unittest.TestCase):
    def test_exit_codes(self):
        for printed, code, allowed, expected in [
            (PASS, 0, None, 0),
            (PASS, 0, "", 0),
            (PASS + SKIP, 0, None, 77),
            (PASS + SKIP, 3, None, 3),
            (PASS + SKIP, 0, "", 1),
            (PASS + SKIP, 0, ALLOWED, 77),
            (PASS + SKIP, 3, ALLOWED, 3),
            (SKIP + OTHER_SKIP, 0, ALLOWED, 1),
            (SKIP, 0, "A::two(a row)\n", 1),
            ("", 77, None, 77),
            ("", 77, ALLOWED, 1),
            ("", 77, "sh  # the reason\n", 77),
        ]:
            with self.subTest(printed=printed, code=code, allowed=allowed), tempfile.NamedTemporaryFile() as file:
                Path(file.name).write_text(allowed or "")
                environment = {**os.environ, "RINGMASTER_ALLOWED_SKIPS": "" if allowed is None else file.name}
                done = subprocess.run([REPORT_SKIPS, "sh", "-c", f'printf %s "$0"; exit {code}', printed],
                                      env=environment, capture_output=True, text=True)
                self.assertEqual(done.returncode, expected)
                self.assertTrue(done.stdout.startswith(printed))


if __name__ == "__main__":
    unittest.main()
