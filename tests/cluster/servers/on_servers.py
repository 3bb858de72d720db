# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of tests that run the real ringctl on the laptop of a set of test hosts."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parents[1] / "support/hosts"))
from host_set import Host, HostSet, obstacle  # noqa: E402

__all__ = ["HERE", "PROGRAMS", "Application", "Host", "HostSet", "OnServers", "obstacle"]

PROGRAMS = Path(os.environ["RINGMASTER_BIN_DIR"]).resolve()
CACHE = PROGRAMS.parent / "tests/cache"  # shared, so that the programs are packed once
COMMAND_SECONDS = 400
WAIT_SECONDS = 120


class Application:
    """Runs application.py in the servers' network. It ends with the hosts."""

    def __init__(self, hosts):
        self.process = subprocess.Popen(hosts.on_network(sys.executable, "-B", HERE / "application.py"), text=True,
                                        stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def call(self, *words):
        print(json.dumps(words), file=self.process.stdin, flush=True)
        answer = json.loads(self.process.stdout.readline())
        if "error" in answer:
            raise ConnectionError(answer["error"])
        return answer["result"]

    def close(self):
        self.process.communicate()


@unittest.skipIf(obstacle(), obstacle())
class OnServers(unittest.TestCase):
    """All tests of a class share its SERVERS, and the laptop's home."""

    SERVERS: list[Host] = []
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.began = time.monotonic()
        cls.home = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.hosts = cls.enterClassContext(HostSet(f"{cls.__name__}-{os.getpid()}"))
        cls.hosts.up(cls.SERVERS)
        with open(cls.hosts.ssh_config, "a") as config:
            config.write("    KexAlgorithms curve25519-sha256\n")  # the default costs most of a login's processor time

    def setUp(self):
        self.folder = self.home / self._testMethodName

    def run_steps(self, *steps):
        """For a story whose steps build on each other. Prints the nodes' logs if one fails."""
        for step in steps:
            print(f"[{time.monotonic() - self.began:.0f} s] {step.__name__.replace('_', ' ')}", flush=True)
            try:
                step()
            except Exception:
                self.print_logs()
                raise

    def print_logs(self):
        for name in self.hosts.hosts:
            try:
                print(self.hosts.shell(name, "find . -name node.log -exec tail -v -n 12 {} +", user="op"))
            except Exception as error:
                print(error)

    def wait_for(self, what, probe, wanted=True):
        deadline = time.monotonic() + WAIT_SECONDS
        while (found := probe()) != wanted:
            self.assertLess(time.monotonic(), deadline, f"waited in vain until {what}: {found}")
            time.sleep(0.3)

    # ringctl

    def spawn(self, *arguments, folder=None):
        return self.spawn_as_typed(*arguments, "--dir", folder or self.folder)

    def spawn_as_typed(self, *arguments):
        command = self.hosts.on_laptop(PROGRAMS / "ringctl", *arguments)
        environment = {"PATH": "/usr/bin:/usr/sbin", "HOME": str(self.home), "LANG": "C.UTF-8", "XDG_CACHE_HOME": str(CACHE)}
        return subprocess.Popen(command, env=environment, text=True, start_new_session=True, cwd=self.home,
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def ringctl(self, *arguments, code=0, folder=None):
        """Returns the standard output, and for another code than 0 also standard error. code None: any but 0."""
        process = self.spawn(*arguments, folder=folder)
        output, errors = process.communicate(timeout=COMMAND_SECONDS)
        said = f"ringctl {' '.join(map(str, arguments))}\n{output}{errors}"
        if code is None:
            self.assertGreater(process.returncode, 0, said)
        else:
            self.assertEqual(process.returncode, code, said)
        return output if code == 0 else output + errors

    def job(self, *arguments, folder=None):
        """Runs a job that must succeed, and returns its report."""
        report = json.loads(self.ringctl("cluster", *arguments, "--yes", "--json", folder=folder))
        self.assertEqual(report["outcome"], "planned" if "--dry-run" in arguments else "done", report)
        return report

    def refusal(self, *arguments, code=None, folder=None):
        """Runs a job that must fail, and returns what the operator reads."""
        return self.ringctl("cluster", *arguments, "--yes", code=code, folder=folder)

    def create(self, servers, *options):
        return self.job("start", "--on", servers, "--name", "shop", "--ssh-config", self.hosts.ssh_config, *options)

    def second_build(self):
        """A folder of programs that differ from ours in one word of the help. A bundle would drop appended bytes."""
        folder = self.home / "second build"
        if not folder.exists():
            folder.mkdir()
            shutil.copy(PROGRAMS / "ringctl", folder)
            node = Path(shutil.copy(PROGRAMS / "ringnode", folder))
            old, new = (words.encode("utf-16-le") for words in ("one node of a", "ONE node of a"))
            self.assertTrue(old in node.read_bytes(), "the help of ringnode has other words now")
            node.write_bytes(node.read_bytes().replace(old, new))
        return folder

    def status(self):
        """The exit code depends on the nodes' states, so it does not count."""
        output, errors = self.spawn("cluster", "status", "--json").communicate(timeout=COMMAND_SECONDS)
        self.assertTrue(output, errors)
        return json.loads(output)

    def nodes(self):
        return {node["name"]: node for node in self.status()["nodes"]}

    def of_nodes(self, field):
        return {name: node.get(field) for name, node in self.nodes().items()}

    def await_states(self, **states):
        self.wait_for(f"the nodes are {states}", lambda: self.of_nodes("state"), states)

    def await_serving(self, *names):
        self.await_states(**dict.fromkeys(names, "serving"))

    # The servers, seen without ssh.

    def as_op(self, server, script, *arguments):
        return self.hosts.shell(server, script, *arguments, user="op")

    def files_of_op(self, server):
        """All files and folders of op, with the checksums of the files."""
        find = r"find / /dev/shm -xdev -user op \( -type f -exec cksum {} + -o -print \)"
        return sorted(self.hosts.shell(server, find).splitlines())

    def node_processes(self, server):
        """The pids of the nodes that run there."""
        script = r"""for line in /proc/[0-9]*/cmdline; do
            if grep -qsz 'ringnode$' "$line"; then echo "$line" | tr -cd '0-9\n'; fi
        done"""
        return [int(pid) for pid in self.hosts.shell(server, script).split()]
