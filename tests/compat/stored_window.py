# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes window.tar.xz: the home folder of a user whose window has launched a cluster over ssh, with that cluster's nodes.

Types into the release's window, so it needs Xvfb, xdotool and sshd. window_test.cpp expects what is typed here."""

import hashlib
import os
import signal
import socket
import subprocess
from contextlib import suppress
from pathlib import Path

from processes import WAIT_SECONDS, Sandbox, wait_for
from store_files import require
from stored_format import pack

HTTP_PORT = 27101
FORM = ("server server", "shop", "nodes", "bin/ringnode", str(HTTP_PORT), "27201")
# In pixels of the start screen.
SERVERS_FIELD, START_BUTTON, OPEN_BUTTON = (1200, 617), (990, 1080), (990, 829)
AUTHORITIES = ".local/share/ringmaster/authorities"
AUTHORITY = f"{AUTHORITIES}/shop-{hashlib.sha256(b'server:nodes/n1').hexdigest()[:8]}"
SETTINGS = ".config/ringmaster"


def start_sshd(sandbox: Sandbox) -> None:
    """Puts an ssh on the PATH that reaches only this server. The account's home there is the sandbox."""
    folder, port = sandbox.folder / "ssh", sandbox.free_port()
    folder.mkdir()
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / "key"], check=True)
    (folder / "sshd_config").write_text(
        f"ListenAddress {sandbox.host}:{port}\nHostKey {folder}/key\nAuthorizedKeysFile {folder}/key.pub\nPidFile none\n"
        f"StrictModes no\nUsePAM no\nAuthenticationMethods publickey\nForceCommand cd {sandbox.folder} && /bin/sh\n")
    (folder / "config").write_text(f"HostName {sandbox.host}\nPort {port}\nIdentityFile {folder}/key\nIdentityAgent none\n"
                                   f"UserKnownHostsFile {folder}/known\n")
    (folder / "known").write_text(f"[{sandbox.host}]:{port} {(folder / 'key.pub').read_text()}")
    (folder / "ssh").write_text(f'#!/bin/sh\nexec /usr/bin/ssh -F {folder}/config "$@"\n')
    (folder / "ssh").chmod(0o755)
    sandbox.environment["PATH"] = f"{folder}:{sandbox.environment['PATH']}"
    if os.geteuid() == 0:
        Path("/run/sshd").mkdir(exist_ok=True)
    sandbox.spawn(["/usr/sbin/sshd", "-D", "-e", "-f", folder / "sshd_config"], sandbox.folder / "sshd.log")

    def listens() -> bool:
        with socket.create_connection((sandbox.host, port)):
            return True

    wait_for("sshd listens", listens)


def stop_nodes(sandbox: Sandbox) -> None:
    for file in sandbox.folder.glob("nodes/*/node.pid"):
        with suppress(ProcessLookupError):
            os.kill(int(file.read_text()), signal.SIGTERM)
        file.unlink()
    wait_for("the nodes have closed their stores", lambda: not list(sandbox.folder.glob("nodes/*/data/store.open")))


class Desktop:
    """An X server of the sandbox. Its windows end with it."""

    def __init__(self, sandbox: Sandbox) -> None:
        self.sandbox = sandbox
        server = sandbox.enter_context(subprocess.Popen(["Xvfb", "-displayfd", "1", "-noreset", "-screen", "0", "1600x1300x24"],
                                                        stdout=subprocess.PIPE, text=True))
        sandbox.callback(server.terminate)
        assert server.stdout
        sandbox.environment |= {"DISPLAY": f":{server.stdout.readline().strip()}", "QT_QPA_PLATFORM": "xcb"}

    def xdotool(self, *words: str) -> None:
        subprocess.run(["xdotool", *words], env=self.sandbox.environment, check=True, timeout=WAIT_SECONDS)

    def focus(self, title: str) -> None:
        self.xdotool("search", "--sync", "--onlyvisible", "--name", f"^{title}", "windowraise", "windowfocus", "--sync")

    def press(self, keys: str) -> None:
        self.xdotool("key", "--delay", "200", *keys.split())

    def click(self, point: tuple[int, int]) -> None:
        self.xdotool("mousemove", *map(str, point), "click", "1")

    def click_until(self, button: tuple[int, int], file: str) -> None:
        """The button may appear only later. Its effect is to create the file."""
        def has_worked() -> bool:
            self.click(button)
            return (self.sandbox.folder / file).exists()

        wait_for(f"a click has created {file}", has_worked)

    def await_setting(self, file: str, text: str) -> None:
        wait_for(f"{file} has {text}", lambda: text in (self.sandbox.folder / SETTINGS / file).read_text())


def launch(desktop: Desktop) -> None:
    desktop.focus("Ringmaster")
    desktop.press("ctrl+o")
    desktop.focus("Clusters")
    desktop.xdotool("getwindowfocus", "windowmove", "0", "0", "windowsize", "--sync", "1440", "1300")
    desktop.click(SERVERS_FIELD)
    desktop.xdotool("type", "\t".join(FORM))
    desktop.press("Return")
    desktop.click_until(START_BUTTON, "nodes/n1")
    desktop.click_until(OPEN_BUTTON, f"{SETTINGS}/logins.ini")


def personalize(desktop: Desktop) -> None:
    desktop.focus("shop")
    desktop.press("ctrl+4 ctrl+t alt+v m alt+c n")
    desktop.focus("Mark the cluster")
    desktop.press("ctrl+a T i l l Tab space Tab Right space Tab Tab space")
    desktop.focus("Till")
    desktop.press("ctrl+q")
    for text in ("page=requests", "theme=dark", "reduceMotion=true"):
        desktop.await_setting("window.ini", text)
    for text in ("hue=1", "production=true", "launch\\servers=server, server"):
        desktop.await_setting("clusters.ini", text)


def make(programs: Path, target: Path) -> None:
    with Sandbox(programs) as sandbox:
        (sandbox.folder / "bin").symlink_to(sandbox.programs)
        sandbox.ctl("pki", "init", AUTHORITY, "--days", 36500)  # the window's own would expire in ten years
        start_sshd(sandbox)
        sandbox.callback(stop_nodes, sandbox)
        desktop = Desktop(sandbox)
        sandbox.spawn([sandbox.programs / "ringmaster", "--attach", sandbox.free_address()], sandbox.folder / "window.log")
        launch(desktop)
        personalize(desktop)
        sandbox.ctl("put", "greeting", "hello", "--url", f"https://{sandbox.host}:{HTTP_PORT}",
                    "--ca", f"{AUTHORITY}/ca.crt", "--cert", f"{AUTHORITY}/root.crt")
        stop_nodes(sandbox)
        logins = sandbox.folder / SETTINGS / "logins.ini"
        require(f"{AUTHORITY}/root.crt" in logins.read_text(), "the window signs in as root")
        logins.write_text(logins.read_text().replace(str(sandbox.folder), "HOME_FOLDER"))
        pack(target / "window.tar.xz", sandbox.folder, [SETTINGS, AUTHORITIES, "nodes"])
