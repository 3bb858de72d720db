# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of tests of the programs that read an index."""

import json
import re
import subprocess
from collections.abc import Iterable, Sequence

from usage import Node, Usage, wait_for


def numbered(prefix: str, count: int) -> list[str]:
    return [f"{prefix}{number:05}" for number in range(count)]


def answers(node: Node, route: str) -> int:
    metrics = node.call("GET", "/metrics").body.decode()
    found = re.search(rf'http_answers_total{{method="GET",path="/api/v1/{route}"}} (\d+)', metrics)
    return int(found[1]) if found else 0


def add_index(nodes: Sequence[Node], prefix: str) -> None:
    wait_for("the index is accepted", lambda: nodes[0].api(f"indexes?prefix={prefix}", "PUT"))
    wait_for("the index is complete", lambda: all(
        any(index["prefix"] == prefix and index["complete"] for index in node.api("indexes")["indexes"]) for node in nodes))


class Indexed(Usage):
    def load(self, keys: Iterable[str], value: str = "v") -> None:
        records = "".join(json.dumps({"key": key, "value": value}) + "\n" for key in keys)
        self.box.ctl("import", self.save("records.jsonl", records))

    def lines(self, *arguments: object) -> list[str]:
        return self.box.ctl(*arguments).splitlines()

    def begin(self, *arguments: str) -> tuple[subprocess.Popen[bytes], bytes]:
        """Returns ringctl with its first line. It stands still once it has filled the pipe."""
        process = self.enterContext(subprocess.Popen([self.box.programs / "ringctl", *arguments], env=self.box.environment,
                                                     stdout=subprocess.PIPE, stderr=subprocess.PIPE, bufsize=0))
        self.addCleanup(process.kill)
        assert process.stdout
        return process, process.stdout.readline()
