# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands, options, exit codes and environment variables that the programs list in their help."""

import re

from facts import Facts
from processes import Failure, Sandbox

OPTION = re.compile(r"^  (-[\w-]+(?:, -[\w-]+)*)(?: (\S+))?(?:  |$)", re.MULTILINE)
COMMAND = re.compile(r"^  ([a-z]+(?: [a-z]+)*)(?= |$)", re.MULTILINE)


def help_text(sandbox: Sandbox, *words: str) -> str:
    done = sandbox.run(*words)
    if done.returncode != 0:
        raise Failure(f"{' '.join(words)}: {done.stderr}")
    return done.stdout


def read_help(facts: Facts, subject: str, text: str) -> None:
    facts.add(f"{subject}: exists")
    for names, argument in OPTION.findall(text):
        for name in names.split(", "):
            facts.add(f"{subject}: option {name} {'with' if argument else 'without'} a value")
            if re.fullmatch(r"[a-z0-9-]+(\|[a-z0-9-]+)+", argument):
                facts.update(f"{subject}: option {name} takes {choice}" for choice in argument.split("|"))
    exit_codes = text.partition("\nExit codes:\n")[2]
    facts.update(f"{subject}: exit code {code}" for code in re.findall(r"^  (\d+) ", exit_codes, re.MULTILINE))
    facts.update(f"{subject.split()[0]}: variable {name}" for name in re.findall(r"\bRINGCTL_[A-Z_]+", text))


def tour(sandbox: Sandbox, facts: Facts) -> None:
    for program in ("ringnode", "ringctl", "ringmaster"):
        words = re.sub(r"\d+", "N", sandbox.run(program, "--version").stdout).split()
        facts.add(f"{program} --version: begins with {' '.join(words[:2])}")
    for program in ("ringnode", "ringmaster"):
        read_help(facts, program, help_text(sandbox, program, "--help"))
    # Up to 0.3.0, --help listed all commands, and the help of each command described the common options.
    has_topics = sandbox.run("ringctl", "help", "all").returncode == 0
    whole = help_text(sandbox, "ringctl", *(["help", "all"] if has_topics else ["--help"]))
    read_help(facts, "ringctl", whole)
    commands, _, rest = whole.partition("\nOptions of every command:")
    common = rest.partition("\nExit codes:")[0] if has_topics else ""
    for command in COMMAND.findall(commands):
        read_help(facts, f"ringctl {command}", help_text(sandbox, "ringctl", *command.split(), "--help") + common)
