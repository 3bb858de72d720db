# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes servers.tar.xz: the record of a cluster on a server, and that server's home with its nodes, units and backup.

Also notes the facts about the jobs on that cluster in interface/servers.txt. The server is a test host, so this needs root."""

import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

from facts import Facts
from processes import WAIT_SECONDS, Failure, Json, Sandbox, wait_for
from release_programs import ROOT
from store_files import require
from stored_format import NAMES, pack, unpack
from tour_of_ringctl import documents_in

sys.path.append(str(ROOT / "tests/support/hosts"))
from host_set import Host, HostSet  # noqa: E402

SERVER = "db1"
FOLDER = "ringmaster/shop"
UNITS = ".config/systemd/user"
JOBS = ("status; schedule --now; configure --set cache-mb=16 --dry-run; retire n3 --force --dry-run; renew; "
        "save-authority saved; pause n2; resume n2; stop n2; logs n2; start n2")


class Laptop:
    """Manages one server with systemd. The cluster's record is the sandbox's folder `record`."""

    def __init__(self, sandbox: Sandbox) -> None:
        self.sandbox = sandbox
        self.facts = Facts()
        self.hosts = sandbox.enter_context(HostSet(f"compat-{os.getpid()}"))
        self.hosts.up([Host(SERVER, init="systemd")], direct=True)
        del sandbox.environment["RINGCTL_URL"]

    def run(self, line: str) -> subprocess.CompletedProcess[str]:
        command = self.hosts.on_laptop(self.sandbox.programs / "ringctl", *line.split(), "--dir", "./record", "--json")
        return subprocess.run(command, env=self.sandbox.environment, cwd=self.sandbox.folder, input="", text=True,
                              capture_output=True, timeout=6 * WAIT_SECONDS)

    def ctl(self, line: str) -> Json:
        """The command must succeed. Notes the fields that it prints, and returns its documents."""
        done = self.run(line)
        if done.returncode != 0:
            raise Failure(f"ringctl {line}: exit code {done.returncode}\n{done.stdout}{done.stderr}")
        documents = documents_in(done.stdout)
        for document in documents:
            self.facts.add_fields(f"{line}:", document)
        return documents

    def on_server(self, script: str, stdin: bytes = b"") -> bytes:
        return subprocess.check_output(self.hosts.on_host(SERVER, "sh", "-ec", f"cd; {script}", user="op"), input=stdin)

    def await_serving(self) -> None:
        def states() -> list[str]:
            return [node["state"] for status in documents_in(self.run("cluster status").stdout) for node in status["nodes"]]

        wait_for("all nodes serve", lambda: states() == ["serving"] * len(NAMES), 2 * WAIT_SECONDS)
        wait_for("all nodes answer", lambda: self.run("get greeting --quorum 3").returncode == 0)

    def revive(self, archive: Path) -> None:
        """Lets the stored units start the nodes. The sandbox's programs stand in for the build, which is not stored."""
        unpack(archive, self.sandbox.folder)
        self.on_server("tar -xp", subprocess.check_output(["tar", "-c", "-C", self.sandbox.folder / SERVER, "."]))
        self.sandbox.ctl("cluster", "bundle", "bundle.tar.gz")
        self.on_server(f"tar -xz -C {FOLDER}/builds/*", (self.sandbox.folder / "bundle.tar.gz").read_bytes())
        self.hosts.shell(SERVER, "loginctl enable-linger op; systemctl start user@1000")
        self.await_serving()

    def run_jobs(self) -> None:
        for job in JOBS.split("; "):
            self.ctl(f"cluster {job}")
        self.await_serving()


def prolong_certificates(sandbox: Sandbox, address: str) -> None:
    """The release's certificates last a year. Replaces them and their keys by those of a century, also in the records."""
    folder = sandbox.folder
    sandbox.ctl("pki", "init", "lasting", "--days", 36500)
    sandbox.ctl("pki", "renew", "lasting", "root", "--days", 36000)
    stems = {name: folder / "record/pki" / name for name in ("ca", "root")}
    for name in NAMES:
        sandbox.ctl("pki", "issue", "lasting", "--node", name, "--host", f"{address},{SERVER}", "--days", 36000)
        stems[name] = folder / SERVER / FOLDER / name / "tls/node"
    texts = {stem.with_suffix(ending).read_text(): (folder / "lasting" / f"{name}{ending}").read_text()
             for name, stem in stems.items() for ending in (".crt", ".key")}
    for file in [file for pattern in ("*.crt", "*.key", "cluster.json") for file in folder.rglob(pattern)]:
        text = file.read_text()
        for old, new in texts.items():
            text = text.replace(old, new).replace(json.dumps(old), json.dumps(new))
        file.write_text(text)


def make(programs: Path, target: Path) -> None:
    archive = target / "servers.tar.xz"
    with Sandbox(programs) as sandbox:
        laptop = Laptop(sandbox)
        for line in (f"cluster start --on {SERVER} --name shop --per-server 3 --set cache-mb=32 --yes",
                     "put greeting hello --quorum 3", "cluster schedule --when 03:00 --keep 14", "cluster schedule --now"):
            laptop.ctl(line)
        laptop.hosts.shell(SERVER, "systemctl stop user@1000")  # as at a shutdown
        home = sandbox.folder / SERVER
        home.mkdir()
        subprocess.run(["tar", "-x", "-C", home], input=laptop.on_server(f"tar -c {FOLDER} {UNITS}"), check=True)
        for build in (home / FOLDER / "builds").iterdir():
            shutil.rmtree(build)
            build.mkdir()
        require(len(list((home / UNITS).glob("ringmaster-*"))) == len(NAMES) + 2, "the nodes and the backup have units")
        prolong_certificates(sandbox, laptop.hosts.hosts[SERVER].address)
        pack(archive, sandbox.folder, ["record", SERVER])
    with Sandbox(programs) as sandbox:
        laptop = Laptop(sandbox)
        laptop.revive(archive)
        laptop.run_jobs()
        laptop.ctl("cluster destroy shop --yes")
        (target / "interface/servers.txt").write_text("".join(f"{fact}\n" for fact in sorted(laptop.facts)))
