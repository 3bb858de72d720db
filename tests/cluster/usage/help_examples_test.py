# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs each example in the help of ringctl on a terminal, and answers its question. Those that need servers run in
tests/cluster/servers/examples_test.py."""

import http.server
import json
import re
import threading
import unittest
from dataclasses import dataclass

from help_examples import examples_by_command, examples_in, help_text, needs_servers
from terminal import on_terminal
from usage import Usage


@dataclass
class Step:
    """Runs the next example of a command."""
    command: str
    says: str  # a pattern for the output of the example, and of `after`
    before: str = ""  # for the shell: brings about the state that the example needs
    after: str = ""  # for the shell: shows what the example has done
    added: str = ""  # words behind the example
    code: int = 0
    typed: str = "y\n"


def until(condition):
    return f"until {condition}; do sleep 0.1; done"


def unreachable(node):
    """Waits for each node that serves, because a removal needs a majority."""
    urls = "$(ringctl cluster status | awk '$2 == \"serving\" {print $3}')"
    is_seen = f"ringctl status --url $url | grep '^{node} .*unreachable'"
    return f"for url in {urls}; do {until(is_seen)}; done"


WELL = until("ringctl health")
JOIN = "ringctl cluster join --yes --dir ~/.local/share/ringmaster/local"

WITHOUT_NODES = [
    Step("pki init", "ca.crt"),
    Step("pki issue", "n1.crt"),
    Step("pki renew", "n1"),
    Step("pki show", "10.0.0.1"),
    Step("pki revoke", "n1"),
    Step("scenario list", "read-repair"),
    Step("scenario show", "Read repair", after="cat mine.ring"),
    Step("scenario run", "Read repair: passed"),
    Step("completion", "complete .* ringctl", after="complete -p ringctl"),
    Step("manual", ".SH EXAMPLES", after="cat ringctl-get.1"),
]

OF_USERS = [
    Step("whoami", "root"),
    Step("user add", "ada", before="echo first-password > password.txt"),
    Step("grant add", "cart:"),
    Step("user list", "ada +reader .*cart:"),
    Step("grant remove", "ada"),
    Step("user set", "ada +writer", after="ringctl user list"),
    Step("user password", "ada", before="echo second-password > new-password.txt; export RINGCTL_PASSWORD=first-password",
         after="RINGCTL_PASSWORD=second-password ringctl whoami --user ada"),
    Step("token create", r"ada.*writer", after="ringctl whoami"),
    Step("token list", "ada"),
    Step("token revoke", "(?i)revoked", before="export RINGCTL_TOKEN=$(ringctl token create ada)"),
    Step("user remove", "(?i)removed"),
]

FIRST_START = Step("cluster start", "3 nodes serving", added="--base-port 0")  # the default ports may be in use

ON_LOCAL_CLUSTER = [
    Step("cluster configure", "n3 +Restart with"),
    Step("put", "wrote greeting"),
    Step("get", "^hello$"),
    Step("get", "^hello$", after="cat greeting.txt"),
    Step("keys", "^greeting$"),
    Step("placement", "n3 +primary"),
    Step("conflicts", "2 .* greeting", before="ringctl put greeting hi --quorum 3"),
    Step("resolve", "took sibling 1", typed="1\n"),
    Step("resolve", "^hello, hi$", before="ringctl put greeting hey", after="ringctl get greeting"),
    Step("history", "^hello, hi .* present"),
    Step("put", "expires in 10m"),
    Step("delete", "deleted session"),
    Step("undo", "session: written"),
    Step("index add", "fruit:"),
    Step("index list", "fruit:"),
    Step("import", "imported 2 keys", before=r"printf 'key,value\nfruit:apple,red\nfruit:lime,green\n' > fruit.csv"),
    Step("range", r"fruit:apple\s+red\nfruit:lime\s+green"),
    Step("export", "green", after="cat fruit.jsonl"),
    Step("watch", "put +fruit:apple", added="| grep -m 1 fruit:apple"),  # it ends when its reader has gone
    Step("delete", "deleted 2 of 2 keys"),
    Step("undo", "^red$", after="ringctl get fruit:apple"),
    Step("index remove", "fruit:"),
    Step("counter add", "^1$"),
    Step("set add", "updated tags"),
    Step("set remove", r'^\["green"\]', after="ringctl get tags"),
    Step("map set", "updated user:7"),
    Step("map add", "^1$"),
    Step("map remove", '^{"logins":"?1"?,"name":"Ada"}', after="ringctl get user:7"),
    Step("strict add", "jobs:"),
    Step("strict list", "jobs:"),
    Step("incr", "^1$"),
    Step("lock", "^I hold the lock$"),
    Step("strict remove", "jobs:"),
    Step("backup", "(?i)backup 1"),
    Step("backup list", "^ *1 "),
    Step("backup verify", "(?i)backup 1"),
    Step("restore", "^hello, hi$", before="ringctl delete greeting", after="ringctl get greeting"),
    Step("health", "All is well", before=WELL),
    Step("status", "3 of 3 nodes up"),
    Step("ring", "OWNS"),
    Step("latency", "n3"),
    Step("hints", "No node keeps hints"),
    Step("trace", "put traced"),
    Step("record", "requests.json"),
    Step("repair", "0 divergent slots left"),
    Step("scrub", "All checksums are correct"),
    Step("cluster merge", "set aside", code=6),  # nothing is set aside; the tests of lost disks go further
    Step("cluster accept-loss", "No reachable node reports a loss"),
    Step("alerts set", "(?i)slack"),
    Step("alerts", "(?i)slack"),
    Step("alerts test", "delivered a test message"),
    Step("alerts quiet", "until"),
    Step("alerts off", "Alerts are off"),
    Step("proxy", "server n3 ", after="cat haproxy.cfg"),
    Step("redis databases", "0 to 15"),
    Step("cluster finalize", "protocol"),
    Step("check", "No violation"),
    Step("staleness", "R=1"),
    Step("bench", "writes"),
    Step("fault delay", "200"),
    Step("fault loss", "10 % of messages"),
    Step("fault cut", "messages from n2 are lost"),
    Step("fault show", "n1 +messages to n2 are lost"),
    Step("fault heal", "n1: none"),
    Step("fault disk", "slow"),
    Step("fault clock", "60000 ms ahead"),
    Step("fault clear", "n2 +none"),
    Step("fault pause", "paused for 500 ms"),
    Step("cluster pause", "To let it go on: ringctl cluster resume n2$"),
    Step("cluster resume", "resumed n2"),
    Step("cluster kill", "To start it again: ringctl cluster start n3$"),
    Step("cluster start", "started n3"),
    Step("cluster restart", "n2 is restarted", before=WELL),
    Step("cluster status", "n3 +serving"),
    Step("cluster logs", "n1"),
    Step("cluster whatif", "1 of 3 nodes up"),
    Step("cluster plan", "n4"),
    Step("cluster join", "Done after"),
    Step("cluster move", "Done after"),
    Step("cluster rebalance", "n2 +3 → "),
    Step("cluster progress", "(?i)no change"),
    Step("cluster cancel", "nothing to cancel", code=6),  # a change of so few keys ends too soon to be cancelled
    Step("cluster leave", "Done after"),
    Step("cluster remove", "Done after", before=f"{JOIN}; ringctl cluster kill n5; {unreachable('n5')}"),
    Step("cluster retire", "3 of 3 nodes up", before=JOIN, after="ringctl status"),
    Step("cluster replace", "Done after", before=f"ringctl cluster kill n3; {unreachable('n3')}"),
    Step("cluster set", "N=3 R=1 W=3", after=until("ringctl status | grep W=3")),
    Step("cluster stop", "stopped . nodes"),
    Step("cluster destroy", "Delete their data.*: done"),
]


class Webhook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(200)
        self.end_headers()


class HelpExamples(Usage):
    @classmethod
    def setUpClass(cls):
        cls.examples = examples_by_command()
        cls.waiting = {command: [example for example in examples if not needs_servers(example)]
                       for command, examples in cls.examples.items()}

    def run_step(self, step, example):
        lines = ["set -e", f"{{ {step.before or ':'}; }} > /dev/null", f"{example} {step.added}", step.after]
        code, said = on_terminal(self.box, "\n".join(lines), step.typed)
        self.assertEqual(code, step.code, f"{example}\n{said}")
        self.assertRegex(said, re.compile(step.says, re.MULTILINE), example)

    def run_steps(self, steps):
        for step in steps:
            example = self.waiting[step.command].pop(0)
            if step.command == "trace":
                traced = json.loads(self.box.ctl("put", "traced", "1", "--trace", "--json"))
                example = re.sub(r"[0-9a-f]{16}", traced["trace"]["id"], example)
            self.run_step(step, example)

    def test_each_command_has_an_example_and_each_example_a_step(self):
        steps = [step.command for step in [*WITHOUT_NODES, *OF_USERS, FIRST_START, *ON_LOCAL_CLUSTER]]
        self.assertEqual([command for command, examples in self.examples.items() if not examples], [])
        self.assertCountEqual(steps, [command for command, examples in self.examples.items()
                                      for example in examples if not needs_servers(example)])

    def test_the_first_help_fits_a_screen_and_begins_with_examples_of_commands(self):
        text = help_text()
        self.assertTrue(text.startswith("Examples:\n  ringctl "), text)
        self.assertLessEqual(len(text.splitlines()), 40)
        self.assertLessEqual(max(map(len, text.splitlines())), 80)
        self.assertLessEqual(set(examples_in(text)), {example for each in self.examples.values() for example in each})

    def test_examples_without_nodes(self):
        self.run_steps(WITHOUT_NODES)

    def test_examples_of_users(self):
        self.box.use_tls()
        self.serve()
        self.run_steps(OF_USERS)

    def test_examples_on_a_local_cluster(self):
        webhook = self.enterContext(http.server.HTTPServer((self.box.host, 0), Webhook))
        threading.Thread(target=webhook.serve_forever).start()
        self.addCleanup(webhook.shutdown)
        self.save("webhook.txt", f"http://{self.box.host}:{webhook.server_port}/\n")
        del self.box.environment["RINGCTL_URL"]
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop")
        self.run_steps([FIRST_START])
        self.box.environment["RINGCTL_URL"] = json.loads(self.box.ctl("cluster", "status", "--json"))["nodes"][0]["url"]
        self.run_steps(ON_LOCAL_CLUSTER)


if __name__ == "__main__":
    unittest.main()
