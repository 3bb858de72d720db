# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the commands of ringctl with --json, and notes their exit codes and the fields that they print."""

import json
import shlex
import signal

from facts import Facts
from processes import WAIT_SECONDS, Json, Node, Sandbox, found, settle, wait_for

OPTIONS = ["--enable-fault-injection", "--change-log", "1M", "--history", 4]


def documents_in(text: str) -> list[Json]:
    """Returns the JSON documents at the start of the text."""
    documents = []
    try:
        while text := text.lstrip():
            document, end = json.JSONDecoder().raw_decode(text)
            documents.append(document)
            text = text[end:]
    except ValueError:
        pass
    return documents


class Ringctl:
    def __init__(self, sandbox: Sandbox, facts: Facts, node: Node | None = None) -> None:
        self.sandbox, self.facts = sandbox, facts
        self.environment = {"RINGCTL_URL": node.url} if node else {}

    def __call__(self, line: str, case: str = "", stdin: str = "", environment: dict[str, str] | None = None,
                 **values: object) -> Json:
        """`values` fill in the {placeholders} of the line. `case` tells equal lines apart. Returns the last document."""
        done = self.sandbox.run("ringctl", *shlex.split(line.format(**values)), "--json", stdin=stdin,
                                environment=self.environment | (environment or {}))
        subject = f"{line}{f' ({case})' if case else ''}:"
        self.facts.add(f"{subject} exit code {done.returncode}")
        documents = documents_in(done.stdout)
        for document in documents:
            self.facts.add_fields(subject, document)
        for document in documents_in(done.stderr):
            self.facts.add_fields(f"{subject} stderr", document)
        return documents[-1] if documents else None

    def each(self, lines: str, case: str = "") -> None:
        for line in lines.split("; "):
            self(line, case)


def without_a_cluster(ctl: Ringctl) -> None:
    ctl.each("pki init other; pki issue other --node n1 --host localhost; pki issue other --user shop; pki renew other; "
             "pki revoke other shop; pki show other; scenario list; scenario show read-repair; completion bash; manual get; "
             "scenario run read-repair --temporary; unknown; get; backup list nowhere")
    ctl("get a", "no node answers")


def keys(ctl: Ringctl, node: Node) -> None:
    ctl.each("put a one; put a two --replace --trace; get a --trace; history a; undo a --dry-run; undo a --yes; put a three; "
             "put a four --if-absent; conflicts; placement a; resolve a --take 1; put ttl one --ttl 1h; get ttl; get absent; "
             "put /g== one --key-base64; get /g== --key-base64; keys; export all.jsonl; export -; delete a; history a; "
             "import all.jsonl; get a --context-only; delete --prefix tt --yes")
    ctl("import - --format jsonl --keep-going", stdin="not a record\n")
    ctl("trace {id}", id=node.write(b"b", b"one")["quorum"]["trace"])


def many_keys(ctl: Ringctl, node: Node) -> None:
    for value in (b"[1]", b"[2]"):
        node.write(b"many", value, query="?w=3")
    ctl.each("keys --match m* --contains 1 --sort; resolve --all --rule newest --dry-run; "
             "resolve --prefix many --rule union --yes; delete --prefix many --receipt receipt --yes; "
             "undo --receipt receipt --yes")


def watch(ctl: Ringctl, node: Node) -> None:
    node.write(b"watched", b"last")
    output = ctl.sandbox.folder / "watch.jsonl"
    process = ctl.sandbox.spawn([ctl.sandbox.programs / "ringctl", "watch", "--since", "oldest", "--json",
                                 "--url", node.url], output)
    wait_for("the watch has printed the last write", lambda: "watched" in output.read_text())
    process.send_signal(signal.SIGINT)
    ctl.facts.add(f"watch: exit code {process.wait(WAIT_SECONDS)}")
    for line in output.read_text().splitlines():
        for document in documents_in(line):
            ctl.facts.add_fields("watch:", document)


def access(ctl: Ringctl) -> None:
    ctl("user add shop --role none --password-file -", stdin="long enough\n")
    ctl.each("user set shop --role reader; grant add shop cart --role writer; user list; whoami")
    token = ctl("token create shop --ttl 1h --label tour")
    ctl("whoami --user shop", environment={"RINGCTL_PASSWORD": "long enough"})
    ctl("put a one", "as a reader", environment={"RINGCTL_TOKEN": token["token"]})
    ctl("get a", "a wrong token", environment={"RINGCTL_TOKEN": "rmt_wrong"})
    ctl("get a --ca other/ca.crt")
    ctl("user password --user shop --password-file -", stdin="even longer\n", environment={"RINGCTL_PASSWORD": "long enough"})
    ctl("token list")
    ctl("token revoke {id}", id=token["id"])
    ctl.each("backup backups; backup list backups; backup verify backups; restore backups --users --yes; "
             "grant remove shop cart; user remove shop --yes; user remove absent --yes")
    ctl("restore backups --dry-run")


def operation(ctl: Ringctl, nodes: list[Node]) -> None:
    ctl.each("status; ring --tokens; latency; repair; repair --slot 1; scrub; record run.jsonl --seconds 1; "
             "bench --seconds 3 --rate 50 --keys 10; check --seconds 3; staleness --trials 5; "
             "proxy --format haproxy --output haproxy.cfg; cluster whatif --lose n2; "
             "cluster plan --join n9 --leave n2; cluster progress; cluster cancel; cluster finalize --yes; "
             "fault delay n1 n2 1; fault loss n1 n2 0; fault disk n1 slow --ms 1; fault clock n1 1; fault pause n1 1; "
             "fault cut n1 n2 --direction out; fault show; fault heal n1 n2; fault clear")
    settle(nodes)
    # On a busy machine, that second may pass without an answer.
    wait_for("the bench gets answers",
             lambda: ctl("bench --seconds 1 --rate 50 --keys 10 --mix A --fill")["processor_us_per_request"] is not None)
    ctl("cluster restart n2 --yes")
    settle(nodes)


def changes_of_the_ring(ctl: Ringctl, nodes: list[Node]) -> None:
    def standby(name: str, running: list[Node], *options: str) -> Node:
        node = Node(ctl.sandbox, name, [*OPTIONS, "--standby", *options])
        node.start(running)
        wait_for(f"{name} is a standby", lambda: len(node.reaches()) == len(running) and all(
            (name, "STANDBY", True) in [(one["name"], one["state"], one["reachable"]) for one in each.api("members")["members"]]
            for each in running))
        return node

    n4 = standby("n4", nodes)
    for line in ("cluster join n4 --at 100", "cluster move n4 --at 200", "cluster rebalance",
                 "cluster set --replicas 3 --read-quorum 2 --write-quorum 3", "cluster set --write-quorum 2"):
        ctl(f"{line} --yes")
        settle([*nodes, n4])
    ctl("cluster leave n4 --yes")
    settle(nodes)
    nodes[2].stop()
    settle(nodes[:2])
    ctl.each("put c one; hints; status --all; latency; placement c; get c --quorum 3; cluster whatif", "a member is down")
    n5 = standby("n5", nodes[:2], "--replace", "n3")
    ctl("cluster replace n3 --with n5 --yes")
    settle([*nodes[:2], n5])
    n5.stop()
    settle(nodes[:2])
    ctl("cluster remove n5 --force --yes")
    nodes[1].stop()
    wait_for("n1 is alone", lambda: nodes[0].reaches() == {"n1"})
    ctl.each("status; put c two", "no quorum")


def local_cluster(ctl: Ringctl) -> None:
    ctl.sandbox.callback(ctl.sandbox.run, "ringctl", "cluster", "stop", "--dir", "local")
    ctl("cluster start --dir local --nodes 1 --replicas 1 --base-port 0 --detach")
    # "cluster list" also finds the clusters of other tests. Their fields are the same.
    ctl.each("cluster status --dir local; cluster list; cluster stop --dir local")
    ctl.each("cluster configure --dir local --redis on --change-log 1M --yes; cluster start --dir local --detach; "
             "cluster configure --dir local; cluster kill n1 --dir local")
    ctl("cluster kill n1 --dir local", "it does not run")


def tour(sandbox: Sandbox, facts: Facts) -> None:
    without_a_cluster(Ringctl(sandbox, facts))
    local_cluster(Ringctl(sandbox, facts))
    sandbox.use_tls()
    nodes = [Node(sandbox, name, [*OPTIONS, "--tokens", 8]) for name in ("n1", "n2", "n3")]
    found(nodes)
    ctl = Ringctl(sandbox, facts, nodes[0])
    keys(ctl, nodes[0])
    many_keys(ctl, nodes[0])
    watch(ctl, nodes[0])
    access(ctl)
    operation(ctl, nodes)
    changes_of_the_ring(ctl, nodes)
