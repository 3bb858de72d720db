# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node shows only with further options or while it copies data, and the exit codes that a test can provoke."""

import shutil
import signal

from facts import Facts
from http_probe import Probe
from processes import WAIT_SECONDS, Node, Sandbox, found, settle, wait_for
from tour_of_ringctl import Ringctl


def integrations(sandbox: Sandbox, facts: Facts) -> None:
    """Nothing listens at these addresses of the sandbox. The node reports on each service all the same."""
    node = Node(sandbox, "n8", ["--replicas", 1, "--log", f"kafka:{sandbox.free_address()}/topic", "--kafka-load", "1s",
                                "--graphite", sandbox.free_address(), "--syslog", f"tcp://{sandbox.free_address()}"])
    node.options += ["--discover", f"static:{node.peer}", "--discover-expect", 1]
    ask = Probe(node, facts)
    node.start()
    wait_for("the node answers", lambda: ask("GET /api/v1/stats"))
    settle([node])
    ask("GET /api/v1/stats")
    ask("GET /api/v1/faults")
    ask.metrics()
    Ringctl(sandbox, facts, node)("status")
    node.stop(signal.SIGKILL)


def transfer(sandbox: Sandbox, facts: Facts, nodes: list[Node]) -> None:
    for batch in range(6):
        nodes[0].api("batch", "POST", {"entries": [{"op": "put", "key": f"{batch}/{number}", "value": "v" * 800}
                                                   for number in range(1000)]})
    nodes[1].start(nodes)
    ask = Probe(nodes[0], facts)
    ask.events("", lambda: None, "transfers")
    wait_for("the transfer has a rate", lambda: any("time_left_ms" in each for node in nodes for each in
                                                    Probe(node, facts)("GET /api/v1/cluster/progress").json["transfers"]))
    ask.metrics()
    Ringctl(sandbox, facts, nodes[1])("cluster progress")
    settle(nodes)


def lost_disk(facts: Facts, nodes: list[Node]) -> None:
    nodes[1].stop()
    shutil.rmtree(nodes[1].data)
    nodes[1].start(nodes)

    def is_being_filled() -> bool:
        return any(each.get("being_filled") for each in Probe(nodes[0], facts)("GET /api/v1/members").json["members"])

    wait_for("n2 is being filled", is_being_filled)
    wait_for("n2 is filled", lambda: not is_being_filled())
    settle(nodes)


def removal(sandbox: Sandbox, facts: Facts) -> None:
    nodes = [Node(sandbox, name, ["--replicas", 2, "--auto-remove-after", "10s"]) for name in ("n10", "n11", "n12")]
    found(nodes)
    successor = Node(sandbox, "n13", ["--replace", "n12"])
    successor.start(nodes)
    wait_for("n13 waits", lambda: "waits_because" in Probe(successor, facts)("GET /api/v1/cluster/progress").json)
    successor.stop()
    ids = {each["name"]: each["id"] for each in nodes[0].api("members")["members"]}
    remover = min(nodes[:2], key=lambda node: str(ids[node.name]))
    Probe(remover, facts).events("", nodes[2].stop, "removal")


def exit_codes(sandbox: Sandbox, facts: Facts, nodes: list[Node]) -> None:
    def note(case: str, node: Node, *join: Node) -> None:
        node.start(join)
        assert node.process
        facts.add(f"ringnode exits with {node.process.wait(WAIT_SECONDS)}: {case}")

    note("an unknown option", Node(sandbox, "n3", ["--unknown"]))
    note("--check", Node(sandbox, "n3", ["--check"]))
    second_user = Node(sandbox, "n1")
    note("the data folder is in use", second_user)
    same_port = Node(sandbox, "n4")
    same_port.http = nodes[0].http
    note("the port is in use", same_port)
    note("the cluster has another N", Node(sandbox, "n5", ["--replicas", 5]), nodes[0])
    nodes[1].stop()
    settle(nodes[:1])
    nodes[0].api("cluster/remove", "POST", {"node": "n2", "force": True})
    settle(nodes[:1])
    note("the node was removed", nodes[1], nodes[0])


def tour(sandbox: Sandbox, facts: Facts) -> None:
    integrations(sandbox, facts)
    options = ["--replicas", 2, "--read-quorum", 1, "--write-quorum", 1, "--transfer-limit", 1]
    nodes = [Node(sandbox, name, options) for name in ("n1", "n2")]
    found(nodes[:1])
    transfer(sandbox, facts, nodes)
    lost_disk(facts, nodes)
    exit_codes(sandbox, facts, nodes)
    removal(sandbox, facts)
