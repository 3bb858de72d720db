# SPDX-License-Identifier: GPL-3.0-or-later
"""ringctl lock runs one command at a time, whatever happens to the nodes, to the key and to ringctl."""

import os
import signal
import subprocess
import sys
import time
import unittest
from pathlib import Path

from usage import ROOT, WAIT_SECONDS, Node, Usage, wait_for

# Ignores SIGTERM, and has an orphan in another session. Both keep the file "busy" locked while they live.
STUBBORN = "trap '' TERM; exec 9>busy; flock 9; (setsid sleep 200 &); echo began $PPID; sleep 200"
UNTIL_TOLD = "echo began; while [ -e holder.log -a ! -e told ]; do sleep 0.05; done"


class Lock(Usage):
    def strict_node(self) -> Node:
        node: Node = self.serve("--strict", "lock/", "--durability", "relaxed")
        return node

    def hold(self, script: str, ttl: int = 600, key: str = "lock/a") -> "subprocess.Popen[bytes]":
        self.output: Path = self.save("holder.log", "")
        holder: subprocess.Popen[bytes] = self.box.spawn(
            [self.box.programs / "ringctl", "lock", key, "--ttl", ttl, "--", "sh", "-c", script], self.output)
        self.await_text(self.output, "began")
        return holder

    def is_busy(self) -> bool:
        return subprocess.call(["flock", "-n", self.box.folder / "busy", "true"]) != 0

    def test_the_command_runs_as_from_a_shell(self) -> None:
        node = self.strict_node()
        done = self.box.run("ringctl", "lock", "lock/a", "--", "sh", "-c", 'cat; echo "$LC_ALL" "$@"; exit 42',
                            "sh", "--json", "", "~/ä", "--", stdin="in ", environment={"LC_ALL": "C"})
        self.assertEqual((done.returncode, done.stdout, done.stderr), (42, "in C --json  ~/ä --\n", ""))
        self.said(128 + signal.SIGPIPE, "lock", "lock/a", "--wait", 0, "--", "sh", "-c", "kill -PIPE $$")
        self.assertIn("Cannot run ./none", self.said(127, "lock", "lock/a", "--wait", 0, "--", "./none"))
        self.said(0, "lock", "lock/a", "--wait", 0, "--", "sh", "-c", "exec 9>busy; flock 9; sleep 200 &")
        self.assertFalse(self.is_busy())
        self.assertEqual(node.read(b"lock/a")["siblings"], [])

    def test_a_refusal_runs_nothing(self) -> None:
        node = self.strict_node()
        node.write(b"lock/a", b"alice")
        for code, arguments, text in ((6, "jobs/a", "ringctl strict add 'jobs/'"), (6, "lock/a --wait 0", "held by alice"),
                                      (6, "lock/a --wait 1s", "alice. Gave up"), (2, "lock/b --wait soon", "--wait"),
                                      (2, "lock/b --ttl 0", "--ttl")):
            self.assertIn(text, self.said(code, "lock", *arguments.split(), "--", "touch", "ran"))
        self.said(2, "lock", "lock/b")
        self.assertFalse((self.box.folder / "ran").exists())
        self.assertEqual(node.api("keys")["keys"], [{"key": "lock/a"}])

    def test_holders_take_turns_with_the_example(self) -> None:
        self.strict_node()
        self.box.environment["FENCING_TOKEN"] = "0"
        job = ["lock/a", "--", "flock", "-n", "busy", "sh", "-c", "echo $FENCING_TOKEN >> tokens; sleep 0.1"]
        programs = [[self.box.programs / "ringctl", "lock"], [sys.executable, "-B", ROOT / "resources/examples/lock.py"]] * 3
        holders = [self.box.spawn([*program, *job], self.box.folder / "holders.log") for program in programs]
        self.assertEqual([holder.wait(WAIT_SECONDS) for holder in holders], [0] * 6)
        tokens = [int(line) for line in (self.box.folder / "tokens").read_text().split()]
        self.assertEqual(tokens, sorted(set(tokens)))

    def test_signals_reach_the_command(self) -> None:
        node = self.strict_node()
        for number in signal.SIGTERM, signal.SIGUSR1:
            holder = self.hold(f"trap 'exit 33' {number.value}; {UNTIL_TOLD}")
            holder.send_signal(number)
            self.assertEqual((holder.wait(WAIT_SECONDS), node.read(b"lock/a")["siblings"]), (33, []))

    def test_the_command_has_the_terminal(self) -> None:
        node = self.strict_node()
        keyboard, terminal = (self.enterContext(open(end, "r+b", buffering=0)) for end in os.openpty())
        output = self.save("holder.log", "")
        script = f"trap 'exit 33' INT; head -n 1 /dev/tty > holder.log; {UNTIL_TOLD}"
        holder = subprocess.Popen(["env", "--default-signal", "setsid", "--ctty", self.box.programs / "ringctl", "lock",
                                   "lock/a", "--", "sh", "-c", script], stdin=terminal, stdout=terminal,
                                  env=self.box.environment, cwd=self.box.folder)
        self.addCleanup(holder.kill)
        keyboard.write(b"typed\n")
        self.await_text(output, "typed")
        keyboard.write(b"\x03")
        self.assertEqual((holder.wait(WAIT_SECONDS), node.read(b"lock/a")["siblings"]), (33, []))

    def test_the_lock_of_another_holder_stays(self) -> None:
        node = self.strict_node()
        for key, script, ttl in ("lock/released", UNTIL_TOLD, 600), ("lock/renewed", STUBBORN, 15):
            holder = self.hold(script, ttl, key)
            same_name = node.api(f"kv/{key}")["siblings"][0]["value"]
            self.assertTrue(same_name.endswith(f":{holder.pid}"))
            version = node.api(f"kv/{key}", "PUT", same_name.encode())["version"]
            self.save("told", "")
            self.assertEqual((holder.wait(WAIT_SECONDS), self.is_busy(), node.api(f"kv/{key}")["version"]), (4, False, version))

    def test_the_command_ends_without_ringctl(self) -> None:
        self.strict_node()
        for number in signal.SIGKILL, signal.SIGSTOP:
            holder = self.hold(STUBBORN, 15, f"lock/{number.name}")
            self.assertTrue(self.is_busy())
            holder.send_signal(number)
            wait_for("all processes of the command end", lambda: not self.is_busy())
        holder.send_signal(signal.SIGCONT)
        self.assertEqual(holder.wait(WAIT_SECONDS), 4)

    def test_the_command_ends_without_its_guard(self) -> None:
        self.strict_node()
        holder = self.hold(STUBBORN)
        os.kill(int(self.output.read_text().split()[-1]), signal.SIGKILL)
        self.assertEqual((holder.wait(WAIT_SECONDS), self.is_busy()), (128 + signal.SIGKILL, False))

    def test_the_command_is_warned_and_stopped_while_all_nodes_hang(self) -> None:
        node = self.strict_node()
        holder = self.hold(f"trap 'echo warned; exit' TERM; {UNTIL_TOLD}", 20)
        assert node.process
        node.process.send_signal(signal.SIGSTOP)
        self.await_text(self.output, "warned")
        node.process.send_signal(signal.SIGCONT)
        self.assertEqual(holder.wait(WAIT_SECONDS), 4)

    def test_a_lease_that_runs_out_after_the_command_is_no_failure(self) -> None:
        node = self.strict_node()
        assert node.process
        holder = self.hold(f"kill -STOP {node.process.pid}; echo began; sleep 1.5; exit 33", 5)
        end = time.monotonic() + 5.2
        wait_for("the lease is over, while a renewal still waits", lambda: time.monotonic() > end)
        node.process.send_signal(signal.SIGCONT)
        self.assertEqual(holder.wait(WAIT_SECONDS), 33)

    def test_the_lease_is_renewed_while_one_node_hangs(self) -> None:
        nodes = self.cluster("--strict", "lock/", "--durability", "relaxed")
        holder = self.hold(UNTIL_TOLD, 20)
        version = nodes[1].read(b"lock/a")["version"]
        nodes[0].process.send_signal(signal.SIGSTOP)
        wait_for("a renewal", lambda: nodes[1].call("GET", "/api/v1/kv/lock/a").json.get("version", 0) > version)
        self.save("told", "")
        self.assertEqual((holder.wait(WAIT_SECONDS), nodes[1].read(b"lock/a")["siblings"]), (0, []))


if __name__ == "__main__":
    unittest.main()
