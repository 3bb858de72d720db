# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes window.tar.xz: the settings of a user who has attached the window to a cluster, and has marked that cluster.

Types into the release's window, so it needs Xvfb and xdotool. window_test.cpp expects what is typed here."""

import subprocess
from pathlib import Path

from processes import WAIT_SECONDS, Node, Sandbox, found, wait_for
from stored_format import pack

HTTP_PORT = 27101
SETTINGS = ".config/ringmaster"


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

    def await_setting(self, file: str, text: str) -> None:
        wait_for(f"{file} has {text}", lambda: text in (self.sandbox.folder / SETTINGS / file).read_text())


def personalize(desktop: Desktop) -> None:
    desktop.focus("shop")
    desktop.press("ctrl+4 ctrl+t alt+v m alt+c n")
    desktop.focus("Mark the cluster")
    desktop.press("ctrl+a T i l l Tab space Tab Right space Tab Tab space")
    desktop.focus("Till")
    desktop.press("ctrl+q")
    for text in ("page=requests", "theme=dark", "reduceMotion=true"):
        desktop.await_setting("window.ini", text)
    for text in ("hue=1", "production=true"):
        desktop.await_setting("clusters.ini", text)


def make(programs: Path, target: Path) -> None:
    with Sandbox(programs) as sandbox:
        nodes = [Node(sandbox, name, ["--cluster", "shop", "--replicas", 2]) for name in ("n1", "n2")]
        for port, node in enumerate(nodes, HTTP_PORT):
            node.http = f"{sandbox.host}:{port}"
        found(nodes)
        desktop = Desktop(sandbox)
        sandbox.spawn([sandbox.programs / "ringmaster", "--attach", nodes[0].url], sandbox.folder / "window.log")
        personalize(desktop)
        pack(target / "window.tar.xz", sandbox.folder, [SETTINGS])
