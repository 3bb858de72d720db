# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster on test hosts with systemd, and what can happen to it on a bad day."""

import json
import os
import re
import shutil
import signal
import subprocess
import time
from collections import Counter
from datetime import datetime, timezone
from typing import NamedTuple

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric.ec import ECDSA
from on_servers import CACHE, COMMAND_SECONDS, PROGRAMS

SERVERS = ["db1", "db2", "db3", "db4"]
FOLDER = "ringmaster/shop"
SYSTEMCTL = "XDG_RUNTIME_DIR=/run/user/$(id -u) systemctl --user"
STORE = ["ringmaster.db", "ringmaster.db-wal", "ringmaster.db-sheets"]
# Nothing depends on these, or they are data, which no job makes anew.
DISPENSABLE = r"/(made|cluster\.sums|sum|node\.log|node\.pid|process|data/.*|backups(/.*)?|backup/(result|words|verified|keep))$"
# A link and a program that runs cannot be truncated, so an empty file takes their place.
EMPTY = """if [ ! -L "$path" ] && [ -d "$path" ]; then find "$path" -mindepth 1 -delete
    elif [ -L "$path" ] || ! truncate -s 0 "$path"; then rm "$path"; install -m 700 /dev/null "$path"; fi"""
HARMS = {"delete": 'rm -r "$path"', "empty": EMPTY, "lock": 'chmod 0 "$path"'}


def signed_again(certificate, key_file, end):
    """Leaves a certificate of another authority as it is: an interrupted job may have changed the key."""
    old = x509.load_pem_x509_certificate(certificate.encode())
    key = serialization.load_pem_private_key(key_file.read_bytes(), None)
    try:
        key.public_key().verify(old.signature, old.tbs_certificate_bytes, ECDSA(old.signature_hash_algorithm))
    except InvalidSignature:
        return certificate
    new = x509.CertificateBuilder(old.issuer, old.subject, old.public_key(), old.serial_number, old.not_valid_before,
                                  datetime.fromtimestamp(end, timezone.utc), list(old.extensions))
    return new.sign(key, hashes.SHA256()).public_bytes(serialization.Encoding.PEM).decode()


class FileMishap(NamedTuple):
    harm: str  # delete, empty or lock
    path: str  # a pattern below the account's home. NODE stands for the node's name
    then: str  # nothing, restart or reboot

    def __str__(self):
        return f"{self.harm} {self.path} then {self.then}"

    def spares_store(self):
        return self.harm == "lock" or not any(f"{FOLDER}/NODE/data/{file}/".startswith(self.path + "/") for file in STORE)

    def must_be_undone(self):
        return self.harm == "lock" and not self.path.endswith("cluster.sums") or not re.search(DISPENSABLE, self.path)


class PortMishap(NamedTuple):
    protocol: str
    port: int
    where: str  # "one server" or "all servers"

    def is_for_peers(self):
        """The nodes may do without such a port, as long as one of each two can dial the other."""
        return 7101 <= self.port < 7200

    def __str__(self):
        return f"close {self.protocol} {self.port} on {self.where}"


class Shop:
    """The cluster and its laptop. Each mishap is a method that takes the server which it hits."""

    def __init__(self, hosts, home, chance, say):
        self.hosts, self.home, self.chance, self.say = hosts, home, chance, say
        self.folder = home / "shop"
        self.spares = [name for name in hosts.hosts if name.startswith("spare")]
        self.newcomers = []  # the servers of an interrupted join
        self.acknowledged = {}

    def spawn(self, *words):
        environment = {"PATH": "/usr/bin:/usr/sbin", "HOME": str(self.home), "LANG": "C.UTF-8", "XDG_CACHE_HOME": str(CACHE)}
        return subprocess.Popen(self.hosts.on_laptop(PROGRAMS / "ringctl", *words), env=environment, text=True, cwd=self.home,
                                start_new_session=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)

    def run(self, *words):
        process = self.spawn(*words)
        output, errors = process.communicate(timeout=COMMAND_SECONDS)
        return subprocess.CompletedProcess(words, process.returncode, output, errors)

    def ringctl(self, *words):
        done = self.run(*words, "--dir", self.folder)
        assert done.returncode == 0, f"ringctl {words}: {done.stdout}{done.stderr}"
        return done.stdout

    def take_spare(self):
        self.hosts.power_on(self.spares[0])
        return self.spares.pop(0)

    def write(self, prefix):
        values = {f"{prefix}{number}": f"value {number}" for number in range(100)}
        file = self.home / "keys.jsonl"
        file.write_text("".join(json.dumps({"key": key, "value": value}) + "\n" for key, value in values.items()))
        self.ringctl("import", file)
        self.acknowledged |= values

    def create(self, nodes_per_server):
        self.ringctl("cluster", "start", "--on", ",".join(SERVERS), "--name", "shop", "--per-server", str(nodes_per_server),
                     "--set", "strict=lock/", "--set", "redis=6379", "--yes")
        self.write("old/")
        self.ringctl("cluster", "schedule", "--when", "03:00", "--on", self.chance.choice(SERVERS), "--yes")
        self.ringctl("cluster", "schedule", "--now", "--yes")
        self.write("new/")
        self.ringctl("put", "lock/a", "held")
        self.acknowledged["lock/a"] = "held"

    def as_op(self, server, script, *arguments):
        return self.hosts.shell(server, script, *arguments, user="op")

    def installed(self):
        """The servers that are on, and hold the cluster."""
        started = [name for name in self.hosts.hosts if name != "bastion" and name not in self.spares]
        return [name for name in started if self.as_op(name, f"[ ! -f {FOLDER}/cluster.json ] || echo yes")]

    # The mishaps that are generated from what a server has.

    def layout(self, server, node):
        """Every mishap, in a random order in which the hundreds of files of the programs do not crowd the others out."""
        groups = {}
        for line in self.as_op(server, r"find ringmaster .config -printf '%y %p\n' | LC_ALL=C sort").splitlines():
            kind, path = line.split(" ", 1)
            path = re.sub(r"store\.id2?$|\b[0-9a-f]{8}\b", lambda found: "store.id*" if "." in found[0] else "????????", path)
            path = re.sub(r"builds/[^/]+", "builds/*", re.sub(rf"\b{node}\b", "NODE", path))
            if re.search(r"\bn\d+\b|-until-|set-aside", path):
                continue  # of another node, or of an earlier one
            crowd = re.match(r".*/(builds/\*/(lib|gconv|locale|licences)|backups/data)/", path)
            groups.setdefault(crowd[0] if crowd else path, []).extend(
                FileMishap(harm, path, then) for harm in HARMS for then in ("nothing", "restart", "reboot")
                if (harm, kind) != ("lock", "l"))
        for protocol, state in (("tcp", "0A"), ("udp", "07")):
            table = self.hosts.shell(server, f"cat /proc/net/{protocol}")
            for port in sorted({int(port, 16) for port in re.findall(rf":(\w{{4}}) 0+:0000 {state} ", table)}):
                groups[protocol, port] = [PortMishap(protocol, port, where) for where in ("one server", "all servers")]
        mishaps = [(key, mishap) for key, group in groups.items() for mishap in group]
        self.chance.shuffle(mishaps)
        turns = Counter()
        ranks = {}
        for key, mishap in mishaps:
            ranks[mishap] = turns[key]
            turns[key] += 1
        return sorted(ranks, key=ranks.get)

    def on_path(self, server, node, mishap, script):
        """Runs the script with $path, unless the path does not exist."""
        return self.as_op(server, f'for path in $1; do if [ -e "$path" ] || [ -L "$path" ]; then {script}; fi; done',
                          mishap.path.replace("NODE", node))

    def harm(self, server, node, mishap):
        """Returns false if an earlier mishap has taken the path away for good."""
        if not self.on_path(server, node, mishap, HARMS[mishap.harm] + "; echo done"):
            return False
        if mishap.then == "restart":
            self.restart(server, node)
        elif mishap.then == "reboot":
            self.hosts.reboot(server)
        return True

    def restart(self, server, node):
        self.as_op(server, f"{SYSTEMCTL} restart 'ringmaster-*-{node}.service' || true")

    def stores(self, server, node):
        """Tells the node's database from any other, and names what was set aside."""
        return self.as_op(server, f"""stat -c %i {FOLDER}/{node}/data/ringmaster.db
            find {FOLDER} -name 'data-until-*' -o -name 'set-aside*'""")

    def close(self, servers, mishap):
        """The hosts' firewall does not see the application, whose packets begin at the switch."""
        rules = "add table ip closed; add chain ip closed out { type filter hook output priority 0; }"
        for server in servers:
            self.hosts.block(mishap.protocol, mishap.port, to=server)
            address = self.hosts.hosts[server].address
            rules += f"; add rule ip closed out ip daddr {address} {mishap.protocol} dport {mishap.port} drop"
        subprocess.run(self.hosts.on_network("nft", rules), check=True)

    def open_ports(self):
        self.hosts.unblock()
        subprocess.run(self.hosts.on_network("nft", "delete table ip closed"), check=True)

    # The mishaps, in the order in which they can happen to one server.

    def stale(self, _):
        """Another laptop changes the cluster."""
        shutil.copytree(self.folder, self.home / "asleep", symlinks=True)
        self.ringctl("cluster", *self.chance.choice([["schedule", "--keep", "30"], ["renew"]]), "--yes")
        shutil.rmtree(self.folder)
        (self.home / "asleep").rename(self.folder)

    def interrupted(self, server):
        kind = self.chance.choice(["configure", "join", "retire", "renew"])
        words = {"configure": ["--set", "cache-mb=48"], "retire": [server], "renew": ["--new-authority"]}.get(kind)
        self.newcomers = [] if words else [self.take_spare()]
        job = self.spawn("cluster", kind, *(words or ["--on", *self.newcomers]), "--yes", "--dir", self.folder)
        record = self.folder / "cluster.json"
        while job.poll() is None and not json.loads(record.read_text()).get("unfinished"):
            time.sleep(0.02)
        time.sleep(self.chance.uniform(0, 3))  # where the laptop's lid closes
        if job.poll() is None:
            os.killpg(job.pid, signal.SIGKILL)
        self.say(f"cluster {kind} has got as far as: {job.communicate()[0].strip().splitlines()[-1:]}")
        for name in self.installed():  # a minute passes
            self.as_op(name, f"touch -hc -d '-1 minute' {FOLDER}/job.lock")

    def timer(self, _):
        for name in self.installed():
            self.as_op(name, f"""cd .config/systemd/user 2>/dev/null || exit 0
                for timer in *.timer; do [ ! -f "$timer" ] || {{ {SYSTEMCTL} disable --now "$timer"; rm "$timer"; }}; done""")

    def expired(self, _):
        """The authority signs each certificate again, with a few seconds left."""
        pki, end = self.folder / "pki", int(time.time()) + 12

        def shortened(certificate):
            return signed_again(certificate, pki / "ca.key", end)

        record = json.loads((self.folder / "cluster.json").read_text())
        installed = self.installed()
        for node in record["nodes"]:
            node["certificate"] = node["certificate"] and shortened(node["certificate"])
            if node["certificate"] and node["server"] in installed:
                self.as_op(node["server"], '[ ! -f "$1" ] || printf %s "$2" >"$1"', f"{FOLDER}/{node['name']}/tls/node.crt",
                           node["certificate"])
        (self.folder / "cluster.json").write_text(json.dumps(record))
        certificates = {node["name"]: node["certificate"] for node in record["nodes"]}
        for name in installed:
            copy = json.loads(self.as_op(name, f"cat {FOLDER}/cluster.json"))
            for node in copy["nodes"]:
                node["certificate"] = certificates.get(node["name"], node["certificate"])
            self.as_op(name, f'printf %s "$1" >{FOLDER}/cluster.json', json.dumps(copy))
        (pki / "root.crt").write_text(shortened((pki / "root.crt").read_text()))
        time.sleep(max(0, end + 1 - time.time()))

    def lost(self, _):
        """The laptop is lost, and with it the authority."""
        shutil.rmtree(self.folder)

    def damaged(self, server):
        self.as_op(server, f"""for store in {FOLDER}/n*/data/ringmaster.db; do
                [ -f "$store" ] || exit 0
                unit=$(cd .config/systemd/user && echo ringmaster-*-$(echo "$store" | cut -d / -f 3).service)
                {SYSTEMCTL} stop "$unit"
                head -c 16384 /dev/zero | tr '\\0' U | dd of="$store" conv=notrunc status=none
                {SYSTEMCTL} start "$unit"
                exit 0
            done""")

    def full(self, server):
        used = int(self.hosts.shell(server, "df -m --output=used . | tail -n 1"))
        self.hosts.resize_disk(server, used + 8)
        self.hosts.shell(server, "cat /dev/zero >/var/tmp/filler 2>/dev/null || true")
        try:
            self.write(f"after {server}/")  # the full nodes fall behind
        except AssertionError as refusal:  # as earlier mishaps may have it
            self.say(str(refusal)[-200:])

    def moved(self, server):
        self.hosts.move(server)

    def wiped(self, server):
        self.hosts.resize_disk(server, 20_000)
        self.hosts.wipe(server)

    def dead(self, server):
        self.hosts.power_off(server)


MISHAPS = ["stale", "interrupted", "timer", "expired", "lost", "damaged", "moved", "full", "wiped", "dead"]
OF_ONE_SERVER = MISHAPS[5:]
DESTROYING = {"damaged", "wiped", "dead"}
