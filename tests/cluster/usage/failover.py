# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of tests in which a stock Redis client loses its node.

The client is a program that gets its settings as JSON in its last argument. It writes and reads a key again and again,
and prints "served by NODE" after each success."""

import json
import re
import signal
import sys
import time

from usage import Usage, settle, wait_for

USER, PASSWORD = "shop", "a long password of the shop"


def servers_in(output):
    return re.findall(r"served by (\S+)\n", output.read_text())


class Failover(Usage):
    def closed_cluster(self, *options):
        self.box.use_tls()
        nodes = self.cluster(*options)
        self.box.ctl("user", "add", USER, "--role", "writer", "--password-file", self.save("password", PASSWORD))
        return nodes

    def settings(self, nodes):
        closed = {"ca": f"{self.box.pki}/ca.crt", "username": USER, "password": PASSWORD} if self.box.pki else {}
        return {"sentinels": [node.redis for node in nodes], **closed}

    def kill(self, node, _others):
        node.stop(signal.SIGKILL)

    def freeze(self, node, _others):
        """As after a power cut, nobody closes the connections."""
        node.process.send_signal(signal.SIGSTOP)

    def check_goes_on(self, name, command, nodes, mishap):
        """The mishap hits the client's node. Afterwards the cluster is whole again."""
        output = self.box.folder / f"{name}-{mishap.__name__}.log"
        client = self.box.spawn([*command, json.dumps(self.settings(nodes))], output)
        wait_for(f"{name} begins", lambda: servers_in(output))
        before = servers_in(output)
        victim = next(node for node in nodes if node.name == before[-1])
        began = time.monotonic()
        mishap(victim, [node for node in nodes if node is not victim])
        wait_for(f"{name} goes on", lambda: set(servers_in(output)[len(before):]) - {victim.name})
        print(f"{name}, {'with TLS and a user' if self.box.pki else 'plain'}: goes on {time.monotonic() - began:.2f} s "
              f"after the {mishap.__name__}", file=sys.stderr)
        client.kill()
        if victim.process.poll() is None:
            victim.process.send_signal(signal.SIGCONT)
            self.cut(victim, [])
        else:
            victim.start(nodes)
        settle(nodes)
