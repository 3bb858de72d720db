# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the commands of README.md and of the page Start, and compares their output with what the pages show.

A page has its session in "console" blocks. A line that begins with "$ " is a command, and the lines below it are its
output; without such lines any output is right. "..." matches any text within a line, and a line of only "..." any
lines. The amount of white space does not count. A command must succeed, unless its comment says "exit code N".

The commands run on a terminal, as a reader's do. A cluster on free ports in a temporary home stands in for
./packaging/run, and its addresses replace those on the page.
"""

import json
import os
import re
import shlex
import subprocess
import tempfile
import time
import unittest
from dataclasses import dataclass, field
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[3]
COMMAND_SECONDS = 120
SETTLE_SECONDS = 30
# These commands change nothing, so they are repeated until the cluster has reached the state that the page shows.
ONLY_READS = re.compile(r"ringctl (status|get|placement|keys|hints|cluster whatif)\b")


@dataclass
class Step:
    command: str
    shown: list[str] = field(default_factory=list)

    def exit_code(self) -> int:
        match = re.search(r"#.*exit code (\d+)", self.command)
        return int(match[1]) if match else 0


def steps_of(page: str) -> list[Step]:
    """Raises ValueError for a command that the test would not run, except ./packaging/run and ./packaging/test, and
    those for servers, which tests/cluster/servers/checks_test.py runs."""
    steps: list[Step] = []
    for language, block in re.findall(r"^```(\w*)\n(.*?)^```$", page, re.MULTILINE | re.DOTALL):
        for line in block.splitlines():
            if language != "console":
                if not re.match(r"\./packaging/(run|test)\b|ringctl .*--(name|dir) shop\b", line):
                    raise ValueError(f"not in a console block: {line}")
            elif line.startswith("$ "):
                steps.append(Step(line[2:]))
            else:
                steps[-1].shown.append(line)
    return steps


def with_sorted_siblings(lines: list[str]) -> list[str]:
    """The order of siblings follows the random ids of their coordinators. So this sorts numbered rows by their values."""
    rows = [index for index, line in enumerate(lines) if re.match(r"[1-9] \w+ (\.\.\.|n\d'*:)", line)]
    ordered = iter(sorted(lines[index][2:] for index in rows))
    return [next(ordered) if index in rows else line for index, line in enumerate(lines)]


def matches(shown: list[str], output: str) -> bool:
    def squeezed(lines: list[str]) -> list[str]:
        return with_sorted_siblings([" ".join(line.split()) for line in lines if line.strip()])

    pattern = "".join("(?:.*\n)*" if line == "..." else ".*".join(map(re.escape, line.split("..."))) + "\n"
                      for line in squeezed(shown))
    return not shown or bool(re.fullmatch(pattern, "".join(line + "\n" for line in squeezed(output.splitlines()))))


class Sessions(unittest.TestCase):
    def setUp(self) -> None:
        programs = Path(os.environ["RINGMASTER_BIN_DIR"]).resolve()
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / "build/release").mkdir(parents=True)
        (self.home / "build/release/bin").symlink_to(programs)
        self.environment = {name: value for name, value in os.environ.items()
                            if not name.startswith(("XDG_", "RINGCTL_", "RINGNODE_")) and "proxy" not in name.lower()}
        self.environment |= {"HOME": str(self.home), "XDG_RUNTIME_DIR": str(self.home), "LC_ALL": "C.UTF-8"}

        self.addCleanup(self.shell, "build/release/bin/ringctl cluster stop")
        started = self.shell("build/release/bin/ringctl cluster start --nodes 5 --base-port 0 --detach")
        self.assertEqual(started.returncode, 0, started.stdout)
        nodes = json.loads(self.shell("build/release/bin/ringctl cluster status --json").stdout)["nodes"]
        self.addresses = [node["url"].removeprefix("http://") for node in nodes]
        self.environment["RINGCTL_URL"] = nodes[0]["url"]

    def shell(self, command: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["bash", "-o", "pipefail", "-c", command], cwd=self.home,
                              env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, encoding="utf-8", timeout=COMMAND_SECONDS)

    def on_terminal(self, command: str) -> subprocess.CompletedProcess[str]:
        """The output lacks the progress bars that the command has erased."""
        done = self.shell(f"SHELL=/bin/bash script -qec {shlex.quote('set -o pipefail; ' + command)} /dev/null")
        done.stdout = re.sub(r"(\x1b\[K.*\n)*\x1b\[K", "", done.stdout)
        return done

    def with_own_addresses(self, text: str) -> str:
        return re.sub(r"127\.0\.0\.1:810([1-5])\b", lambda match: self.addresses[int(match[1]) - 1], text)

    def run_step(self, step: Step) -> None:
        command = self.with_own_addresses(step.command)
        self.assertNotRegex(command, r"\b[78]1\d\d\b", "this port may belong to another cluster")
        shown = [self.with_own_addresses(line) for line in step.shown]
        deadline = time.monotonic() + (SETTLE_SECONDS if ONLY_READS.match(command) else 0)
        while (result := self.on_terminal(command)).returncode != step.exit_code() or not matches(shown, result.stdout):
            if time.monotonic() >= deadline:
                self.fail("\n".join([f"$ {command}", f"The page shows exit code {step.exit_code()} and:", *shown,
                                     f"The command gives exit code {result.returncode} and:", result.stdout]))
            time.sleep(0.1)
        if command.startswith("export "):
            name = command.removeprefix("export ").partition("=")[0]
            self.environment[name] = self.shell(f"{command}\nprintenv {name}").stdout.strip()

    def run_page(self, path: str) -> None:
        steps = steps_of((SOURCE / path).read_text(encoding="utf-8"))
        self.assertTrue(any("cluster kill" in step.command for step in steps), "the page has no session that kills a node")
        for step in steps:
            self.run_step(step)

    def test_the_readme(self) -> None:
        self.run_page("README.md")

    def test_the_page_start(self) -> None:
        self.run_page("resources/manual/start.md")

    def test_wrong_output_a_wrong_exit_code_and_a_default_port_fail(self) -> None:
        for step in Step("echo milk", ["tea"]), Step("false"), Step("true # exit code 4"), Step("echo localhost:8101"):
            with self.subTest(step.command), self.assertRaises(AssertionError):
                self.run_step(step)


class Notation(unittest.TestCase):
    def test_commands_get_the_lines_below_them(self) -> None:
        page = "```sh\n./packaging/run\n```\ntext\n```console\n$ a\n$ b\nc\n```\n"
        self.assertEqual(steps_of(page), [Step("a"), Step("b", ["c"])])

    def test_a_command_outside_the_session_is_refused(self) -> None:
        self.assertRaises(ValueError, steps_of, "```sh\nringctl status\n```\n")

    def test_wildcards(self) -> None:
        for shown, output, expected in [
            (["a  b"], "a b\n\n", True),
            (["a (...)"], "a (1 ms)", True),
            (["...", "c", "..."], "a\nb\nc\n", True),
            (["a"], "a\nb\n", False),
            (["a ..."], "a b\nc\n", False),
            (["a.c"], "abc", False),
            (["b", "...", "a"], "a\nb\n", False),
        ]:
            with self.subTest(shown=shown, output=output):
                self.assertEqual(matches(shown, output), expected)


if __name__ == "__main__":
    unittest.main()
