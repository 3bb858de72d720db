# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands, options, exit codes and environment variables that the programs list in their help."""

import re

from facts import Facts
from processes import Failure, Sandbox

OPTION = re.compile(r"^  (-[\w-]+(?:, -[\w-]+)*)(?: (\S+))?(?:  |$)", re.MULTILINE)
COMMAND = re.compile(r"^  ([a-z]+(?: [a-z]+)*)(?= |$)", re.MULTILINE)


def read_help(sandbox: Sandbox, facts: Facts, *words: str) -> str:
    done = sandbox.run(*words, "--help")
    if done.returncode != 0:
        raise Failure(f"{' '.join(words)} --help: {done.stderr}")
    subject = " ".join(words)
    facts.add(f"{subject}: exists")
    for names, argument in OPTION.findall(done.stdout):
        for name in names.split(", "):
            facts.add(f"{subject}: option {name} {'with' if argument else 'without'} a value")
            if re.fullmatch(r"[a-z0-9-]+(\|[a-z0-9-]+)+", argument):
                facts.update(f"{subject}: option {name} takes {choice}" for choice in argument.split("|"))
    exit_codes = done.stdout.partition("\nExit codes:\n")[2]
    facts.update(f"{subject}: exit code {code}" for code in re.findall(r"^  (\d+) ", exit_codes, re.MULTILINE))
    facts.update(f"{words[0]}: variable {name}" for name in re.findall(r"\bRINGCTL_[A-Z_]+", done.stdout))
    return done.stdout


def tour(sandbox: Sandbox, facts: Facts) -> None:
    for program in ("ringnode", "ringctl", "ringmaster"):
        words = re.sub(r"\d+", "N", sandbox.run(program, "--version").stdout).split()
        facts.add(f"{program} --version: begins with {' '.join(words[:2])}")
    read_help(sandbox, facts, "ringnode")
    read_help(sandbox, facts, "ringmaster")
    for command in COMMAND.findall(read_help(sandbox, facts, "ringctl").partition("\nOptions of every command:")[0]):
        read_help(sandbox, facts, "ringctl", *command.split())
