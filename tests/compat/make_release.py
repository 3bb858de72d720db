#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes tests/compat/releases/COMMIT: data that the release's programs store, and the facts about their interface."""

import argparse
import shutil
import sys
import tempfile
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import stored_data
import stored_exports
import stored_merging
import stored_scripts
import stored_servers
import stored_sheets
import stored_votes
import stored_window
from processes import Sandbox
from release_programs import add_release_arguments, build_release, short_hash
from stored_format import RELEASES, checksums_of
from tours import RUNS, TOURS, take


def write_facts(programs: Path, folder: Path) -> None:
    folder.mkdir()
    with ProcessPoolExecutor(RUNS) as pool:  # a tour waits most of the time
        # The runs of one tour lie apart, so that one busy moment of the machine does not become a promise.
        rounds = [{tour: pool.submit(take, tour, programs) for tour in TOURS} for _ in range(RUNS)]
    for tour in TOURS:
        runs = [taken[tour].result() for taken in rounds]
        always = set.intersection(*runs)
        (folder / f"{tour}.txt").write_text("".join(f"{fact}\n" for fact in sorted(always)))
        print(f"{tour}: {len(always)} facts", *(f"  left out, because it varies: {fact}"
                                                for fact in sorted(set.union(*runs) - always)), sep="\n", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    add_release_arguments(parser)
    options = parser.parse_args()
    target = RELEASES / short_hash(options.commit)
    if target.exists():
        sys.exit(f"{target} exists. What a release has stored does not change.")
    programs = options.programs or build_release(options.commit, ["ringnode", "ringctl", "ringmaster"])
    with Sandbox(programs) as sandbox:
        is_first_release = "--tls-cert" not in sandbox.run("ringnode", "--help").stdout
    with tempfile.TemporaryDirectory() as folder:
        made = Path(folder, "release")
        made.mkdir()
        stored_data.make(programs, made, is_first_release)
        if not is_first_release:
            write_facts(programs, made / "interface")
            for make in (stored_sheets.make, stored_votes.make, stored_exports.make, stored_merging.make,
                         stored_scripts.make_scripts, stored_servers.make, stored_window.make):
                make(programs, made)
            stored_scripts.make_clients(options.commit, made)
        (made / "SHA256SUMS").write_text(checksums_of(made))
        shutil.copytree(made, target)
    print(f"Made {target}")


if __name__ == "__main__":
    main()
