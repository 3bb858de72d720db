# SPDX-License-Identifier: GPL-3.0-or-later
"""An N that nobody has chosen grows with the cluster, a chosen one stays, and health asks about any other."""

import json
import re
import shutil
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from usage import ROOT, Node, Usage, found, settle, wait_for

PACKAGED = ["--config", ROOT / "packaging/systemd/ringnode.conf"]
EARLIER_PACKAGE = ["--replicas", 1, "--keep-settings"]


class GrowingCluster(Usage):
    def begin(self, size: int, *options: object) -> list[Node]:
        nodes = [Node(self.box, f"n{number + 1}", options) for number in range(size)]
        found(nodes)
        self.box.environment["RINGCTL_URL"] = nodes[0].url
        return nodes

    def add(self, nodes: list[Node]) -> None:
        nodes.append(Node(self.box, f"n{len(nodes) + 1}", nodes[0].options))
        nodes[-1].start(nodes)
        settle(nodes)

    def restart(self, nodes: list[Node]) -> None:
        for node in nodes:
            node.stop()
        for node in nodes:
            node.start(nodes)
        settle(nodes)

    def await_settings(self, *wanted: int, where: tuple[object, ...] = ()) -> None:
        def settings() -> tuple[int, ...]:
            status = json.loads(self.box.run("ringctl", "status", "--json", *where).stdout)
            return tuple(status[name] for name in ("replicas", "read_quorum", "write_quorum"))

        wait_for(f"N, R and W are {wanted}", lambda: settings() == wanted)

    def await_findings(self, node: Node, *codes: str) -> Any:
        wait_for(f"{node.name} finds {codes}", lambda: tuple(each["code"] for each in node.api("findings")["findings"]) == codes)
        return node.api("findings")["findings"]

    def advised_commands(self, node: Node) -> list[list[str]]:
        finding, = self.await_findings(node, "few_replicas")
        self.assertEqual(finding["severity"], "warning")
        return [command.split() for command in re.findall(r'"ringctl ([^"]+)"', finding["remedy"]["advice"])]

    def test_the_packaged_node_grows_to_three_copies_and_survives_a_lost_disk(self) -> None:
        nodes = self.begin(1, *PACKAGED)
        keys = [f"order:{number}".encode() for number in range(50)]
        for key in keys:
            nodes[0].write(key, b"paid")
        self.restart(nodes)
        for wanted in (2, 2, 2), (3, 2, 2), (3, 2, 2):
            self.add(nodes)
            self.await_settings(*wanted)
        settle(nodes)
        self.await_findings(nodes[0])
        nodes[0].stop()
        shutil.rmtree(nodes[0].data)
        nodes[0].start(nodes)
        wait_for("all keys are there", lambda: nodes[1].call("GET", "/health").status == 200 and all(
            nodes[1].call("GET", f"/api/v1/raw/{key.decode()}").body == b"paid" for key in keys))

    def test_conditions_are_decided_while_n_grows(self) -> None:
        nodes = self.begin(1, *PACKAGED)
        nodes[0].write(b"lock", b"ada")
        with ThreadPoolExecutor(1) as pool:
            grown = pool.submit(lambda: (self.add(nodes), self.await_settings(2, 2, 2)))
            while not grown.done():
                answer = nodes[0].call("PUT", "/api/v1/kv/lock", b"ada", {"If-Match": "*"})
                self.assertEqual(answer.status, 200, answer.body)
            grown.result()

    def test_a_quorum_that_the_nodes_were_given_stays(self) -> None:
        nodes = self.begin(3, *PACKAGED, "--read-quorum", 1)
        self.await_settings(3, 1, 2)
        self.restart(nodes)

    def test_an_n_of_the_founder_stays(self) -> None:
        nodes = self.begin(3, *PACKAGED, "--replicas", 1)
        self.await_findings(nodes[0])
        self.await_settings(1, 1, 1)

    def test_an_n_that_is_set_later_stays(self) -> None:
        nodes = self.begin(1, *PACKAGED)
        self.said(0, "cluster", "set", "--replicas", 1, "--yes")
        self.add(nodes)
        self.await_findings(nodes[1])
        self.await_settings(1, 1, 1)

    def test_the_remedy_raises_an_n_of_unknown_origin(self) -> None:
        nodes = self.begin(3, *EARLIER_PACKAGE)
        command, _ = self.advised_commands(nodes[0])
        self.assertNotIn("All is well", self.said(1, "health"))
        self.said(0, *command)
        self.await_settings(3, 2, 2)
        self.await_findings(nodes[0])

    def test_the_remedy_for_two_nodes_lasts_when_a_third_joins(self) -> None:
        nodes = self.begin(2, *EARLIER_PACKAGE)
        self.said(0, *self.advised_commands(nodes[0])[0])
        self.add(nodes)
        self.await_settings(3, 2, 2)

    def test_a_confirmed_n_ends_the_finding_on_every_node(self) -> None:
        nodes = self.begin(3, *EARLIER_PACKAGE)
        self.said(0, *self.advised_commands(nodes[0])[1])
        wait_for("all know of the choice", lambda: not any(node.api("report")["replicas_unsure"] for node in nodes))
        self.restart(nodes)
        self.await_findings(nodes[2])
        self.await_settings(1, 1, 1)

    def test_a_local_cluster_of_one_node_serves_and_grows(self) -> None:
        where = ("--dir", self.box.folder / "local")
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop", *where)
        self.said(0, "cluster", "start", "--nodes", 1, "--history", 5, "--base-port", 0, "--detach", *where)
        self.said(0, "put", "k", "v", *where)
        for _ in range(2):
            self.said(0, "cluster", "join", "--yes", *where)
        self.await_settings(3, 2, 2, where=where)
        self.said(0, "cluster", "stop", *where)
        self.said(0, "cluster", "start", "--history", 5, "--detach", *where)
        self.assertIn("v", self.said(0, "get", "k", *where))

    def test_a_founder_that_names_itself_takes_no_older_node_once_it_has_data(self) -> None:
        founder = Node(self.box, "n1")
        founder.options = ["--replicas", 1, "--join", founder.peer]
        found([founder])
        founder.write(b"k", b"v")
        wait_for("the protocol is settled", lambda: "the cluster uses peer protocol 13" in founder.log.read_text())
        older = Node(self.box, "n2", ["--offer-protocol", 12])
        older.start([founder])
        wait_for("the older node is refused", lambda: "Upgrade ringnode on n2." in older.log.read_text())

    def test_a_local_cluster_keeps_a_chosen_n(self) -> None:
        where = ("--dir", self.box.folder / "local")
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop", *where)
        self.said(0, "cluster", "start", "--nodes", 2, "--replicas", 1, "--base-port", 0, "--detach", *where)
        wait_for("all is well", lambda: "All is well" in self.box.run("ringctl", "health", *where).stdout)
        self.await_settings(1, 1, 1, where=where)


if __name__ == "__main__":
    unittest.main()
