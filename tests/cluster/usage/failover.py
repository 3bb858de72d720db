# SPDX-License-Identifier: GPL-3.0-or-later
"""The base of tests in which a stock Redis client loses its node.

The client is a program that gets its settings as JSON in its last argument. It writes and reads a key again and again,
and prints "served by NODE" after each success."""

import json
import re
import signal
import sys
import time

from usage import WAIT_SECONDS, Usage, settle, wait_for

USER, PASSWORD = "shop", "a long password of the shop"


def servers_in(output):
    return re.findall(r"served by (\S+)\n", output.read_text())


def saved_sentinels(node):
    file = node.data / "sentinels.json"
    return file.exists() and len(json.loads(file.read_text()))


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
        node.end(signal.SIGKILL)

    def stop(self, node, _others):
        node.process.terminate()

    def freeze(self, node, _others):
        """As after a power cut, nobody closes the connections."""
        node.process.send_signal(signal.SIGSTOP)

    def split(self, node, others):
        node.api("faults", "POST", {"links": [{"peer": other.name, "cut": "both"} for other in others]})

    def check_go_on(self, clients, nodes, mishap):
        """The mishap hits the node that the clients use. Afterwards the cluster is whole again. clients: commands by name."""
        logs = {name: self.box.folder / f"{name}-{mishap.__name__}-{len(clients)}.log" for name in clients}
        processes = [self.box.spawn([*clients[name], json.dumps(self.settings(nodes))], logs[name]) for name in clients]
        wait_for("the clients begin", lambda: all(map(servers_in, logs.values())))
        before = {name: servers_in(log) for name, log in logs.items()}
        victim = next(node for node in nodes if node.name in {servers[-1] for servers in before.values()})
        elsewhere = {name: clients[name] for name in clients if before[name][-1] != victim.name}
        began = time.monotonic()
        mishap(victim, [node for node in nodes if node is not victim])

        def have_all_moved():
            for name in before.keys() - elsewhere:
                if set(servers_in(logs[name])[len(before[name]):]) <= {victim.name}:
                    continue
                del before[name]
                print(f"{name}, {'with TLS and a user' if self.box.pki else 'plain'}: goes on {time.monotonic() - began:.2f} s "
                      f"after the {mishap.__name__}", file=sys.stderr)
            return before.keys() == elsewhere.keys()

        wait_for(f"the clients go on after the {mishap.__name__}", have_all_moved)
        for process in processes:
            process.kill()
        if mishap in (self.kill, self.stop):
            victim.process.wait(WAIT_SECONDS)
            victim.start(nodes)
        else:
            victim.process.send_signal(signal.SIGCONT)
            self.cut(victim, [])
        settle(nodes)
        if elsewhere:
            self.check_go_on(elsewhere, nodes, mishap)

    def check_mishaps(self, clients, nodes, *mishaps):
        for node in nodes:
            wait_for("each node knows the other sentinels", lambda: saved_sentinels(node) == len(nodes) - 1)
        for mishap in mishaps or (self.kill, self.stop, self.freeze, self.split):
            self.check_go_on(clients, nodes, mishap)
