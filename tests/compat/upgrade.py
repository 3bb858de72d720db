# SPDX-License-Identifier: GPL-3.0-or-later
"""Upgrades three nodes of the last release to this tree's programs, one by one and under load. Goes back, goes forward again,
and finalizes. Counters, sets, maps and ranges are part of the load. After each stage
every node's own disk must hold every acknowledged write. Exit code 1: it does not."""

import argparse
import http.client
import random
import sys
import threading
import time
from collections import Counter
from contextlib import contextmanager
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from processes import WAIT_SECONDS, Failure, Json, Node, Refused, Sandbox, found, quoted, settle, test_seed, wait_for
from release_programs import ROOT, add_release_arguments, build, build_release
from upgrade_merging import MergingValue, MergingValues, WrongAnswer

CLIENTS = 3
WRITES_PER_STEP = 40  # acknowledged to each client while a node is down, and again after its return
MOST_KEYS = 2000  # of one client


@dataclass
class Expectation:
    """The last acknowledged write of a key, and the writes that failed and so may or may not be stored."""

    value: str | None = None  # None: deleted, or never written
    unsure_values: set[str] = field(default_factory=set)
    may_be_deleted: bool = False
    is_replaced_by_unsure: bool = False

    def allows(self, siblings: Json) -> bool:
        values = {each["value"] for each in siblings if not each.get("deleted")}
        has_successor = self.may_be_deleted or (self.is_replaced_by_unsure and bool(values))
        return values - {self.value} <= self.unsure_values and (self.value in values | {None} or has_successor)


class Client(threading.Thread):
    """Creates, replaces and deletes keys that no other client uses, through any node."""

    def __init__(self, nodes: list[Node], seed: int, number: int) -> None:
        super().__init__(daemon=True)
        self.nodes, self.number = nodes, number
        self.chance = random.Random(seed + number)
        self.keys: dict[bytes, Expectation] = {}
        self.counts: Counter[str] = Counter()
        self.violations: list[str] = []
        self.turn = threading.Lock()  # held during a request
        self.may_run = threading.Event()

    def run(self) -> None:
        while self.may_run.wait():
            with self.turn:
                if not self.may_run.is_set():
                    continue
                try:
                    self.write_once()
                    self.counts["acknowledged"] += 1
                except WrongAnswer as wrong:
                    self.violations.append(str(wrong))
                except (OSError, http.client.HTTPException, Failure):
                    self.counts["failed"] += 1

    def write_once(self) -> None:
        is_new = len(self.keys) < MOST_KEYS and self.chance.random() < 0.3
        key = b"%d/%d" % (self.number, len(self.keys) if is_new else self.chance.randint(0, max(len(self.keys) - 1, 0)))
        expected = self.keys.setdefault(key, Expectation())
        node = self.chance.choice(self.nodes)
        read = node.read(key, "?pr=2")
        if not expected.allows(read["siblings"]):
            self.violations.append(f"{node.name} read {key!r} as {read['siblings']}; expected {expected}")
        value = None if self.chance.random() < 0.2 else f"write {self.counts.total()}"
        try:
            node.write(key, None if value is None else value.encode(), read["context"], "?pw=2")
        except BaseException:
            expected.may_be_deleted |= value is None
            expected.is_replaced_by_unsure |= value is not None
            expected.unsure_values |= set() if value is None else {value}
            raise
        # A failed write that this read has not seen may still appear.
        seen = {each.get("value") for each in read["siblings"]}
        self.keys[key] = Expectation(value, {each for each in expected.unsure_values if each not in seen})


class MergingClient(Client):
    def __init__(self, nodes: list[Node], seed: int, values: MergingValues) -> None:
        super().__init__(nodes, seed, CLIENTS)
        self.values = values

    def write_once(self) -> None:
        self.values.step(self.nodes, self.chance)


class Upgrade:
    def __init__(self, sandbox: Sandbox, seed: int) -> None:
        self.sandbox, self.seed = sandbox, seed
        self.merging: MergingValues | None = None
        self.nodes = [Node(sandbox, f"n{number}") for number in (1, 2, 3)]
        found(self.nodes)
        self.clients = [Client(self.nodes, seed, number) for number in range(CLIENTS)]
        self.began = time.monotonic()
        for client in self.clients:
            client.start()

    def count(self, outcome: str) -> int:
        return sum(client.counts[outcome] for client in self.clients)

    def let_clients_write(self) -> None:
        goals = {client: client.counts["acknowledged"] + WRITES_PER_STEP for client in self.clients}
        wait_for(f"each client has {WRITES_PER_STEP} more writes acknowledged",
                 lambda: all(client.violations or client.counts["acknowledged"] >= goal for client, goal in goals.items()))

    def add_index_and_merging_values(self) -> None:
        add_index(self.nodes)
        self.merging = MergingValues()
        self.clients.append(MergingClient(self.nodes, self.seed, self.merging))
        self.clients[-1].may_run.set()
        self.clients[-1].start()

    def expectations(self) -> dict[bytes, Expectation | MergingValue]:
        expected: dict[bytes, Expectation | MergingValue] = dict(self.merging or {})
        for client in self.clients:
            expected.update(client.keys)
        return expected

    @contextmanager
    def stage(self, title: str) -> Iterator[None]:
        """Runs its body under load, and checks all keys afterwards."""
        for client in self.clients:
            client.may_run.set()
        try:
            yield
            self.let_clients_write()
        finally:
            for client in self.clients:
                client.may_run.clear()
                with client.turn:
                    pass
        self.check()
        if self.merging:
            self.check_ranges()
        print(f"[{time.monotonic() - self.began:3.0f} s] {title}: protocol {self.protocols()[0]}, "
              f"{len(self.expectations())} keys are right on all nodes; "
              f"{self.count('acknowledged')} writes acknowledged, {self.count('failed')} requests failed", flush=True)

    def replace_programs(self, programs: Path) -> None:
        for node in self.nodes:
            node.stop()
            self.let_clients_write()
            node.program = programs.resolve() / "ringnode"
            node.start(self.nodes)
            settle(self.nodes)
            self.let_clients_write()

    def protocols(self) -> list[int]:
        return [node.api("cluster/versions")["protocol_in_use"] for node in self.nodes]

    def finalize(self, programs: Path) -> None:
        newest = min(each["newest_protocol"] for each in self.nodes[0].api("cluster/versions")["members"])
        self.sandbox.programs = programs.resolve()
        self.sandbox.ctl("cluster", "finalize", "--yes", "--url", self.nodes[0].url)
        wait_for(f"all nodes use protocol {newest}", lambda: set(self.protocols()) == {newest})

    def check_ranges(self) -> None:
        expected = self.expectations()
        for node in self.nodes:
            items = node.range()
            listed = {item["key"].encode(): item["siblings"] for item in items}
            wrong = [key for key in expected | listed if not expected.get(key, Expectation()).allows(listed.get(key, []))]
            if wrong or [item["key"].encode() for item in items] != sorted(listed):
                raise Failure(f"the range of {node.name} is wrong in {wrong[:10] or 'its order'}")

    def check(self) -> None:
        if violations := [each for client in self.clients for each in client.violations]:
            raise Failure("\n".join([f"{len(violations)} reads were wrong:", *violations[:10]]))
        if not all(client.is_alive() for client in self.clients):
            raise Failure("a client has crashed")
        for node in self.nodes:
            if aside := list(node.data.glob("set-aside*")):
                raise Failure(f"{node.name} has set its data aside: {aside}")
            # With three replicas on three nodes, each disk has every key once the hints are delivered.
            deadline = time.monotonic() + WAIT_SECONDS
            for key, expected in self.expectations().items():
                def is_right() -> bool:
                    siblings = node.api(f"history/{quoted(key)}")["siblings"]
                    if not expected.allows(siblings):
                        raise Refused(f"it holds {siblings}; expected {expected}")
                    return True
                wait_for(f"{node.name} holds {key!r}", is_right, max(deadline - time.monotonic(), 1))


def add_index(nodes: list[Node]) -> None:
    wait_for("the index is accepted", lambda: nodes[0].api("indexes?prefix=", "PUT"))
    wait_for("the index is complete",
             lambda: all([each["complete"] for each in node.api("indexes")["indexes"]] == [True] for node in nodes))


def check_merging_values_of_single_node(old: Path, new: Path, protocol: int, indexed_in_step: int) -> None:
    """A node that has never had a peer keeps its protocol until finalize, also with a first index and with a newcomer."""
    with Sandbox(old) as sandbox:
        nodes = first, _ = [Node(sandbox, name, ["--replicas", 1]) for name in ("n1", "n2")]
        values = MergingValues()
        for step, (programs, size) in enumerate([(old, 1), (new, 1), (old, 1), (new, 2), (old, 2)]):
            for node in nodes[:size]:
                node.program = programs / "ringnode"
                node.start(nodes[:1])
            settle(nodes[:size])
            if step == indexed_in_step:
                add_index(nodes[:size])
            for key, value in values.items():
                value.update(first, primaries=1)
                if not value.allows(first.read(key)["siblings"]):
                    raise Failure(f"the single node has a wrong {value.kind} in step {step}")
            if step >= indexed_in_step:
                wait_for("the index answers", first.range)
                values.check_range(first)
            if any(node.api("cluster/versions")["protocol_in_use"] != protocol for node in nodes[:size]):
                raise Failure(f"the single node has left protocol {protocol} in step {step}")
            for node in nodes[:size]:
                node.stop()
    print(f"a single node has gone back, with an index from step {indexed_in_step} on", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(prog="packaging/upgrade-test", description=__doc__)
    add_release_arguments(parser)
    parser.add_argument("--new-programs", type=Path, metavar="DIR", help="the programs to upgrade to; default: build them")
    parser.add_argument("--seed", type=int, default=test_seed(), help="of the clients")
    options = parser.parse_args()
    old = options.programs or build_release(options.commit, ["ringnode"])
    new = options.new_programs or build(ROOT, ["ringnode", "ringctl"])
    print(f"seed {options.seed}", flush=True)
    with Sandbox(old) as sandbox:
        upgrade = Upgrade(sandbox, options.seed)
        with upgrade.stage(options.commit):
            before = upgrade.protocols()
            upgrade.add_index_and_merging_values()
        for title, programs in (("upgraded", new), ("gone back", old), ("upgraded again", new)):
            with upgrade.stage(title):
                upgrade.replace_programs(programs)
            if upgrade.protocols() != before:
                raise Failure(f"the protocols in use went from {before} to {upgrade.protocols()} without finalize")
        with upgrade.stage("finalized"):
            upgrade.finalize(new)
        with upgrade.stage("restarted"):
            upgrade.replace_programs(new)
    for indexed_in_step in (0, 1, 4):
        check_merging_values_of_single_node(old.resolve(), new.resolve(), before[0], indexed_in_step)
    print("passed")


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"FAILED: {failure}")
