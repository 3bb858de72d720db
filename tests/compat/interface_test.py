# SPDX-License-Identifier: GPL-3.0-or-later
"""Every fact about a release's interface is still true. Usage: interface_test.py TOUR"""

import os
import sys
from pathlib import Path

from stored_format import RELEASES
from tours import RUNS, take

# Wrong results of a release that later builds correct.
CORRECTED = {
    # status asked the members of a cluster with TLS in plain HTTP, and so had no answer from members that were up.
    "status: .members[].security null",
    # A write after a delete kept the tombstone as a sibling.
    *(f"RESP3 {command}: map of array of map of null"
      for command in ("RING.GET siblings", "RING.SET siblings 1", "RING.SET siblings 2")),
    # An import took all text that is not UTF-8 for Windows-1252.
    *(f"import western.csv: {fact}" for fact in (
        ".notes[] string", "exit code 0", 'stores {"stra%C3%9Fe":["Gr%C3%BC%C3%9Fe%20aus%20K%C3%B6ln"]}')),
}


def main(tour):
    promised = {fact: path.parents[1].name for path in sorted(RELEASES.glob(f"*/interface/{tour}.txt"))
                for fact in path.read_text().splitlines() if fact not in CORRECTED}
    if not promised:
        sys.exit(f"FAIL: no release has interface/{tour}.txt")
    seen = set()
    for _ in range(RUNS):
        seen |= take(tour, Path(os.environ["RINGMASTER_BIN_DIR"]))
        if seen >= promised.keys():
            print(f"All {len(promised)} facts hold.")
            return
    for fact in sorted(promised.keys() - seen):
        print(f"FAIL: true in {promised[fact]}, but not now: {fact}")
        for other in sorted(each for each in seen - promised.keys() if each.rpartition(" ")[0] == fact.rpartition(" ")[0])[:3]:
            print(f"      now: {other}")
    sys.exit(1)


if __name__ == "__main__":
    main(sys.argv[1])
