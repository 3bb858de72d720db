# SPDX-License-Identifier: GPL-3.0-or-later
"""Bare servers behind a jump host, in namespaces of this machine. Needs root. `hosts --help` describes them.

A set has a control group, which holds all its processes, and a folder with its keys. One process, the switch, holds
the bridges and the hosts' disks in its own namespaces. So no mount or link appears on the machine, and the end of the
control group's processes frees everything.
"""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass, field
from pathlib import Path

import roots

HERE = Path(__file__).resolve().parent
BASTION = "bastion"
INSIDE, OUTSIDE = "10.77.0", "10.78.0"
PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


class HostError(Exception):
    pass


@dataclass
class Host:
    name: str
    debian: int = 12
    init: str = "sshd"  # or "systemd"
    polkit: bool = True  # without it, op may not enable lingering
    password_only: bool = False
    number: int = 0  # the last byte of its address; the set assigns it
    more_addresses: list[str] = field(default_factory=list)

    @property
    def address(self) -> str:
        return f"{INSIDE}.{self.number}"


def run(*command: str | Path, text: str = "") -> str:
    done = subprocess.run(command, input=text, text=True, capture_output=True)
    if done.returncode != 0:
        raise HostError(f"{' '.join(map(str, command))} ended with {done.returncode}: {done.stderr.strip()}")
    return done.stdout


def wait_until(condition: Callable[[], object], what: str, seconds: float = 120) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise HostError(f"Waited {seconds} s in vain until {what}.")
        time.sleep(0.05)


def own_cgroup() -> Path:
    mount = run("findmnt", "--noheadings", "--first-only", "--types", "cgroup2", "--output", "TARGET").strip()
    return Path(mount + Path("/proc/self/cgroup").read_text().split("0::")[-1].strip())


def obstacle() -> str:
    """Why this machine cannot have test hosts; empty if it can."""
    if os.geteuid() != 0:
        return "only root can make test hosts"
    if missing := [tool for tool in ("mmdebstrap", "ip", "nft", "ssh") if not shutil.which(tool)]:
        return f"test hosts need {', '.join(missing)}: see packaging/debian-packages.txt"
    try:
        run("unshare", "--mount", "--pid", "--net", "--uts", "--ipc", "--cgroup", "--fork", "true")
        return "" if os.access(own_cgroup(), os.W_OK) else "this machine allows no new control group"
    except HostError as error:
        return str(error)


def processes_in(cgroup: Path) -> list[int]:
    found = []
    for folder, _, _ in os.walk(cgroup):
        try:
            found += [int(pid) for pid in Path(folder, "cgroup.procs").read_text().split()]
        except OSError:  # systemd has removed the group
            pass
    return found


def remove_cgroup(cgroup: Path) -> None:
    """Kills the processes of the group and of the groups below it."""
    if cgroup.is_dir():
        (cgroup / "cgroup.kill").write_text("1")
        wait_until(lambda: "populated 0" in (cgroup / "cgroup.events").read_text(), f"the processes of {cgroup} end")
        for folder, _, _ in os.walk(cgroup, topdown=False):
            os.rmdir(folder)


class HostSet:
    """As a context manager, a set goes down at the end of the block, and also if this process is killed."""

    def __init__(self, name: str):
        """Attaches to the set if it is up."""
        self.name = name
        self.folder = Path(tempfile.gettempdir()) / f"ringmaster-hosts-{name}"
        self.ssh_config = self.folder / "ssh_config"
        self.known_hosts = self.folder / "known_hosts"
        self.hosts: dict[str, Host] = {}
        self.cgroup = own_cgroup() / f"ringmaster-hosts-{name}"
        if (self.folder / "set.json").exists():
            state = json.loads((self.folder / "set.json").read_text())
            self.cgroup = Path(state["cgroup"])
            self.hosts = {host["name"]: Host(**host) for host in state["hosts"]}

    def __enter__(self) -> "HostSet":
        # The guard is no child of this process, because ctest kills a test's children with it.
        self._guard = subprocess.Popen(
            ["setsid", "--fork", "sh", "-c", 'read -r _ || exec "$@"', "sh", sys.executable, "-B", HERE / "hosts",
             "--set", self.name, "down"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self._guard.wait()
        return self

    def __exit__(self, *_: object) -> None:
        self.down()
        assert self._guard.stdin
        with self._guard.stdin as pipe:
            pipe.write(b"\n")

    def up(self, servers: Sequence[Host], *, direct: bool = False, known: bool = True, off: Sequence[str] = ()) -> None:
        """direct: the laptop reaches the servers without the jump host. known: known_hosts has the hosts' keys.
        off: hosts that wait for power_on()."""
        if self.folder.exists():
            raise HostError(f"The set {self.name} is up already.")
        for number, host in enumerate(servers, 11):
            host.number = number
        self.hosts = {host.name: host for host in [Host(BASTION, number=1), *servers]}
        with ThreadPoolExecutor() as pool:
            list(pool.map(roots.root_of, {host.debian for host in self.hosts.values()}))
        self.folder.mkdir(mode=0o700)
        try:
            self._save()
            self._write_files(direct, known)
            self._start_switch()
            self._start_laptop(direct)
            with ThreadPoolExecutor(4) as pool:
                list(pool.map(self.power_on, [name for name in self.hosts if name not in off]))
        except BaseException:
            self.down()
            raise

    def down(self) -> None:
        remove_cgroup(self.cgroup)
        shutil.rmtree(self.folder, ignore_errors=True)

    # These return a command line for subprocess.

    def on_laptop(self, *command: str | Path) -> list[str]:
        """The laptop has this machine's files. Its ssh reads the set's settings also without -F."""
        return self._in_cgroup("commands", "nsenter", f"--net={self._namespace('laptop', 'net')}", "unshare", "--mount", "sh",
                               "-ec", 'mount --bind "$0" /etc/ssh/ssh_config; exec "$@"', self.ssh_config, *command)

    def on_network(self, *command: str | Path) -> list[str]:
        """Where an application runs: in the servers' network, with this machine's files."""
        return self._in_cgroup("applications", "nsenter", f"--net={self._namespace('switch', 'net')}", *command)

    def on_host(self, name: str, *command: str, user: str = "root") -> list[str]:
        """Without ssh, so it counts as no login and starts no session of systemd."""
        init = self._init_of(name)
        if not init:
            raise HostError(f"{name} is off.")
        become = [] if user == "root" else ["setpriv", "--reuid", user, "--regid", user, "--init-groups", "--reset-env"]
        return ["nsenter", "--target", str(init), "--mount", "--pid", "--net", "--uts", "--ipc",
                "env", "-i", f"PATH={PATH}", "LANG=C.UTF-8", *become, *command]

    def shell(self, name: str, script: str, *arguments: str, user: str = "root") -> str:
        """Runs the script in the user's home, and returns its output. Raises HostError if it fails."""
        return run(*self.on_host(name, "sh", "-ec", f"cd ~{user}\n{script}", "sh", *arguments, user=user))

    def laptop_processes(self) -> list[int]:
        return processes_in(self.cgroup / "commands")

    def logins(self, name: str) -> int:
        """How many logins the host's sshd has accepted since its disk was new."""
        return self.shell(name, "cat /var/log/sshd.log").count("Accepted ")

    # Power and disks.

    def power_on(self, name: str) -> None:
        host = self._host(name)
        if self._init_of(name):
            raise HostError(f"{name} is on.")
        self.power_off(name)  # it may have shut itself down
        disk = self.folder / f"{name}.disk"
        if not disk.exists():
            disk.mkdir()
            self._on_switch("mount", "-t", "tmpfs", "-o", "size=20g,mode=755", "tmpfs", disk)
        links = [",".join(["inside", f"02:00:00:00:00:{host.number:02x}", host.address, *host.more_addresses])]
        if name == BASTION:
            links.append(f"outside,02:00:00:00:01:01,{OUTSIDE}.1")
        settings = {"HOST": name, "INIT": host.init, "POLKIT": "yes" * host.polkit, "PASSWORD_ONLY": "yes" * host.password_only,
                    "LOWER": roots.root_of(host.debian), "DISK": disk, "SET_FOLDER": self.folder,
                    "SWITCH": self._namespace("switch", "net"), "LINKS": " ".join(links), "PATH": PATH}
        self._spawn(f"host-{name}", "nsenter", f"--mount={self._namespace('switch', 'mnt')}", "unshare", "--net", "--mount",
                    "env", "-i", *(f"{key}={value}" for key, value in settings.items()), HERE / "boot.sh")
        wait_until(lambda: self._has_booted(host), f"{name} has booted")

    def power_off(self, name: str, *, clean: bool = False) -> None:
        """Peers get no reset. Unsynced writes survive. clean: the host shuts down first."""
        host = self._host(name)
        if clean:
            signal = "RTMIN+4" if host.init == "systemd" else "TERM"
            subprocess.run(self.on_host(name, "bash", "-c", f"kill -s {signal} 1"))
            wait_until(lambda: not self._init_of(name), f"{name} has shut down")
        for link in (f"{name}-0", f"{name}-1"):
            subprocess.run(self.on_network("ip", "link", "delete", link), stderr=subprocess.DEVNULL)
        remove_cgroup(self.cgroup / f"host-{name}")

    def reboot(self, name: str, *, clean: bool = False) -> None:
        self.power_off(name, clean=clean)
        self.power_on(name)

    def wipe(self, name: str, *, new_key: bool = False) -> None:
        """Boots the host with an empty disk. known_hosts keeps the old key."""
        self.power_off(name)
        self._on_switch("umount", "--lazy", self.folder / f"{name}.disk")
        (self.folder / f"{name}.disk").rmdir()
        if new_key:
            self._make_key(f"{name}.key")
        self.power_on(name)

    def move(self, name: str) -> None:
        """Boots the host at another address, to which ssh's settings lead, as after the stop of a cloud machine."""
        host = self._host(name)
        self.power_off(name)
        old = re.escape(host.address)
        host.number += 50
        for file in (self.ssh_config, self.known_hosts):
            file.write_text(re.sub(rf"{old}\b", host.address, file.read_text()))
        self._save()
        self.power_on(name)

    def resize_disk(self, name: str, megabytes: int) -> None:
        self._on_switch("mount", "-o", f"remount,size={megabytes}m", self.folder / f"{self._host(name).name}.disk")

    # Faults. They survive a reboot.

    def block(self, protocol: str, port: int, *, to: str = "", source: str = "") -> None:
        """Drops the packets, as a firewall does. An empty name means every host."""
        ends = [f"ether {end} 02:00:00:00:00:{self._host(name).number:02x}"
                for end, name in (("saddr", source), ("daddr", to)) if name]
        self._on_switch("nft", f"add rule bridge hosts blocks {' '.join(ends)} {protocol} dport {port} drop")

    def unblock(self) -> None:
        self._on_switch("nft", "flush chain bridge hosts blocks")

    def shift_clock(self, name: str, seconds: int) -> None:
        """Only `date` lies. 0 ends that."""
        self._replace_program(name, "date", f'exec /usr/bin/date -d "{seconds} seconds" "$@"' if seconds else "")

    def set_machine(self, name: str, machine: str) -> None:
        """Only `uname` lies. An empty name ends that."""
        self._replace_program(name, "uname", machine and f'/usr/bin/uname "$@" | sed "s/$(/usr/bin/uname -m)/{machine}/g"')

    def add_address(self, name: str) -> str:
        """Returns the host's new address. It lies in the servers' network, and ssh does not use it."""
        host = self._host(name)
        address = f"{INSIDE}.{host.number + 100}"
        run("nsenter", "--target", str(self._init_of(name)), "--net", "ip", "address", "add", f"{address}/24", "dev", "eth0")
        host.more_addresses.append(address)
        self._save()
        return address

    def _host(self, name: str) -> Host:
        if name not in self.hosts:
            raise HostError(f"The set {self.name} has no host {name}.")
        return self.hosts[name]

    def _save(self) -> None:
        state = {"cgroup": str(self.cgroup), "hosts": [asdict(host) for host in self.hosts.values()]}
        (self.folder / "set.json").write_text(json.dumps(state))

    def _make_key(self, file: str) -> str:
        (self.folder / file).unlink(missing_ok=True)
        run("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", self.folder / file)
        return (self.folder / f"{file}.pub").read_text().strip()

    def _write_files(self, direct: bool, known: bool) -> None:
        self._make_key("id")
        config, keys = [], []
        for host in self.hosts.values():
            address = f"{OUTSIDE}.1" if host.name == BASTION else host.address
            keys.append(f"{address} {self._make_key(f'{host.name}.key')}")
            config += [f"Host {host.name}", f"    HostName {address}"]
            if host.name != BASTION and not direct:
                config.append(f"    ProxyJump {BASTION}")
        config += ["Host *", "    User op", f'    IdentityFile "{self.folder}/id"', "    IdentitiesOnly yes",
                   "    IdentityAgent none", f'    UserKnownHostsFile "{self.known_hosts}"', "    GlobalKnownHostsFile none"]
        self._write_lines(self.ssh_config, config)
        self._write_lines(self.known_hosts, keys if known else [])
        self._write_lines(self.folder / "hosts", ["127.0.0.1 localhost", *(f"{h.address} {h.name}" for h in self.hosts.values())])

    @staticmethod
    def _write_lines(file: Path, lines: Iterable[str]) -> None:
        file.write_text("".join(f"{line}\n" for line in lines))

    def _in_cgroup(self, group: str, *command: str | Path) -> list[str]:
        (self.cgroup / group).mkdir(parents=True, exist_ok=True)
        return ["sh", "-ec", 'echo $$ >"$0"; exec "$@"', str(self.cgroup / group / "cgroup.procs"), *map(str, command)]

    def _spawn(self, group: str, *command: str | Path) -> None:
        """The command is in the group when this returns, and outlives this process."""
        with open(self.folder / f"{group}.log", "w") as log:
            subprocess.run(self._in_cgroup(group, "setsid", "--fork", *command), check=True, cwd="/",
                           stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def _hold_namespaces(self, group: str, *kinds: str) -> None:
        self._spawn(group, "unshare", *kinds, "sleep", "infinity")
        wait_until(lambda: [Path(f"/proc/{pid}/comm").read_text() for pid in processes_in(self.cgroup / group)] == ["sleep\n"],
                   f"the {group} has its namespaces")

    def _namespace(self, group: str, kind: str) -> str:
        holders = processes_in(self.cgroup / group)
        if not holders:
            raise HostError(f"The set {self.name} is not up.")
        return f"/proc/{holders[0]}/ns/{kind}"

    def _on_switch(self, *command: str | Path, text: str = "") -> None:
        run("nsenter", f"--net={self._namespace('switch', 'net')}", f"--mount={self._namespace('switch', 'mnt')}", *command,
            text=text)

    def _start_switch(self) -> None:
        self._hold_namespaces("switch", "--net", "--mount")
        self._on_switch("ip", "-batch", "-", text=f"""link set lo up
            link add inside address 02:00:00:00:00:fe up type bridge
            link add outside up type bridge
            address add {INSIDE}.254/24 dev inside\n""")
        self._on_switch("nft", "add table bridge hosts; add chain bridge hosts blocks { type filter hook forward priority 0; }")

    def _start_laptop(self, direct: bool) -> None:
        self._hold_namespaces("laptop", "--net")
        switch = self._namespace("switch", "net")
        # Packets to the servers vanish, as behind a firewall: the gateway does not exist.
        beyond = f"""address add {INSIDE}.253/24 dev eth1
            link set eth1 up""" if direct else f"""neighbour add {OUTSIDE}.254 lladdr 02:00:00:00:01:fe dev eth0
            route add {INSIDE}.0/24 via {OUTSIDE}.254"""
        run(*self.on_laptop("ip", "-batch", "-"), text=f"""link set lo up
            link add eth0 up type veth peer name laptop-0 netns {switch}
            link add eth1 type veth peer name laptop-1 netns {switch}
            address add {OUTSIDE}.2/24 dev eth0
            {beyond}\n""")
        self._on_switch("ip", "-batch", "-", text="link set laptop-0 master outside up\nlink set laptop-1 master inside up\n")

    def _init_of(self, name: str) -> int:
        """The machine's number for the host's process 1; 0 if the host is off."""
        for pid in processes_in(self.cgroup / f"host-{self._host(name).name}"):
            try:
                if Path(f"/proc/{pid}/status").read_text().split("NSpid:")[1].split("\n")[0].split()[-1] == "1":
                    return pid
            except OSError:  # it has ended
                pass
        return 0

    def _has_booted(self, host: Host) -> bool:
        if not processes_in(self.cgroup / f"host-{host.name}"):
            raise HostError(f"{host.name} does not boot: {(self.folder / f'host-{host.name}.log').read_text()}")
        init = self._init_of(host.name)
        if not init or ":0016 00000000:0000 0A" not in Path(f"/proc/{init}/net/tcp").read_text():
            return False
        return host.init != "systemd" or subprocess.run(
            self.on_host(host.name, "systemctl", "--quiet", "is-active", "multi-user.target")).returncode == 0

    def _replace_program(self, name: str, program: str, script: str) -> None:
        self.shell(name, 'rm -f "$1"; [ -z "$2" ] || { printf "#!/bin/sh\\n%s\\n" "$2" >"$1"; chmod 755 "$1"; }',
                   f"/usr/local/bin/{program}", script)
