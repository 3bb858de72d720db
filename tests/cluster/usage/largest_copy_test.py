# SPDX-License-Identifier: GPL-3.0-or-later
"""The limits of a set that is written whole."""

import json
import unittest

from merging_kinds import Kinds, content_type


class LargestCopy(Kinds):
    def test_only_a_copy_may_exceed_the_limits(self) -> None:
        small = self.serve("--max-value-bytes", 4096, "--strict", "strict/", "--history", 4)
        large = self.serve(name="m1")
        for node, members, statuses in (small, 1000, [413, 200]), (small, 20_000, [413, 413]), (large, 100_001, [413, 200]):
            body = [str(number) for number in range(members)]
            answers = [node.call("PUT", "/api/v1/kv/set?overwrite=true&timeout_ms=60000", body,
                                 {"Content-Type": content_type("set") + more}) for more in ("", "; copy=true")]
            self.assertEqual([answer.status for answer in answers], statuses, answers[-1].body[:300])
        self.assertEqual([large.call("POST", "/api/v1/set/set", {"add": [member]}).status for member in "7x"], [200, 413])
        put = "ringctl", "put", "typed", json.dumps([str(number) for number in range(1000)]), "--url", small.url
        done = [self.box.run(*put, "--content-type", content_type("set") + more) for more in ("", "; copy=true")]
        self.assertEqual([each.returncode == 0 for each in done], [False, True])
        self.assertEqual(small.call("PUT", "/api/v1/kv/text", bytes(5000), {"Content-Type": "a/b; copy=true"}).status, 413)


if __name__ == "__main__":
    unittest.main()
