# SPDX-License-Identifier: GPL-3.0-or-later
"""Each command that changes a cluster runs beside the default cluster, and leaves that one untouched."""

import json
import unittest
from pathlib import Path

from usage import Usage, wait_for

# In an order in which each succeeds.
COMMANDS = """
    put k w --replace; delete k; undo k --yes; import in.tsv; resolve --rule newest --prefix k --yes; backup saved
    delete --prefix k --yes --receipt receipt; undo --receipt receipt --yes; restore saved --replace --yes
    counter add c 1; set add s a; set remove s a; map set m a b; map add m n 1; map remove m a
    strict add lock/; incr lock/n; lock lock/l -- true; strict remove lock/; index add i/; index remove i/
    redis databases off --yes; alerts quiet 1m; repair; scrub; bench --seconds 1
    fault delay n1 n2 5; fault loss n1 n2 0; fault cut n1 n2; fault heal n1 n2; fault disk n1 slow; fault clear
    cluster set --read-quorum 1 --yes; cluster move n2 --at 100,30000 --yes; cluster rebalance --yes; cluster finalize --yes
    cluster restart n2 --yes; cluster configure --set history=5 --yes --force; cluster pause n2; cluster resume n2
    cluster kill n2; cluster start n2; cluster stop n2; cluster start n2; cluster leave n3 --force --yes"""
# A small open cluster on this machine may refuse these, or have nothing to do.
UNSURE_COMMANDS = """
    user add ann; user set ann --role reader; user remove ann --yes; grant add ann a/; grant remove ann a/; token create
    token revoke t; alerts test; alerts off; check --seconds 1; fault clock n1 1; fault pause n2 1; fault clear
    cluster cancel; cluster merge n1 --yes; cluster accept-loss --yes; cluster join n4 --yes; cluster remove n3 --yes
    cluster replace n3 --yes; cluster retire n3 --yes; cluster upgrade --yes; cluster renew --yes; cluster continue --yes
    cluster abandon --yes; cluster schedule --keep 1 --yes"""
LAST_COMMANDS = "cluster stop; cluster start --detach; cluster stop; cluster destroy local --yes"


def words_of(commands):
    return map(str.split, commands.strip().replace("\n", ";").split(";"))


class OtherCluster(Usage):
    maxDiff = None

    def start(self, folder, *options):
        self.addCleanup(self.box.run, "ringctl", "cluster", "stop", "--dir", folder)
        self.box.ctl("cluster", "start", "--detach", "--base-port", 0, "--history", 4, "--dir", folder, *options)
        self.box.ctl("put", "k", "v", "--dir", folder)
        return self.report(folder, "cluster status")["nodes"]

    def report(self, folder, command):
        return json.loads(self.box.ctl(*command.split(), "--json", "--dir", folder))

    def state_of(self, folder):
        nodes = self.report(folder, "cluster status")["nodes"]
        return ([(node["state"], Path(f"/proc/{node['pid']}/cmdline").read_text(), node["pid"]) for node in nodes],
                (folder / "cluster.json").read_text(), self.box.ctl("export", "-", "--dir", folder),
                self.box.ctl("get", "k", "--context-only", "--dir", folder),
                [self.report(folder, each) for each in ("ring", "strict list", "index list", "fault show", "redis databases")])

    def check(self, choice):
        """choice: makes the options and the variables that name a cluster from its folder, its address and the other address."""
        default, other = self.box.folder / ".local/share/ringmaster/local", self.box.folder / "other"
        default_url = self.start(default, "--nodes", 2)[0]["url"]
        options, variables = choice(other, self.start(other)[0]["url"], default_url)
        self.save("in.tsv", "k2\tv\n")
        before = self.state_of(default)
        for name, *words in words_of(COMMANDS):
            end = words.index("--") if "--" in words else len(words)
            self.said(0, name, *words[:end], *options, *words[end:], **variables)
            if words[:2] in (["start", "n2"], ["resume", "n2"]):
                wait_for("all serve", lambda: self.box.run("ringctl", "repair", "--dir", other).returncode == 0)
        for words in words_of(UNSURE_COMMANDS):
            said = self.box.run("ringctl", *words, *options, environment=variables).stderr
            self.assertNotRegex(said, "There is no (option|command)", words)
        for words in words_of(LAST_COMMANDS):
            self.said(0, *words, *options, **variables)
        self.assertFalse((other / "cluster.json").exists())
        self.assertEqual(self.state_of(default), before)

    def test_the_variable(self):
        self.check(lambda folder, url, default: ([], {"RINGCTL_URL": url}))

    def test_the_address_overrules_the_variable(self):
        self.check(lambda folder, url, default: (["--url", url], {"RINGCTL_URL": default}))

    def test_the_folder_overrules_the_variable(self):
        self.check(lambda folder, url, default: (["--dir", folder], {"RINGCTL_URL": default}))


if __name__ == "__main__":
    unittest.main()
