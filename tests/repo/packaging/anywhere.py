# SPDX-License-Identifier: GPL-3.0-or-later
"""The published files on other systems, as a user without root. packaging/test-anywhere runs this, and CI does not.

RINGMASTER_PACKAGES has the files. The pictures of the tour go to its folder pictures/."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from contextlib import ExitStack, contextmanager
from pathlib import Path

from packed import ROOT, output_of, package, shows_window, traced_libraries, tracing, wait_for, x_display

sys.path.append(str(ROOT / "tests/support/hosts"))
import roots  # noqa: E402
from host_set import Host, HostSet  # noqa: E402

PACKAGES = Path(os.environ["RINGMASTER_PACKAGES"]).resolve()
PICTURES = PACKAGES / "pictures"
MEGABYTES = {"ringmaster-[0-9]*.tar.gz": 65, "ringmaster-node-*-aarch64.tar.gz": 40, "ringmaster-image-*.tar": 45}
USER = "1000"
HOME = "/srv/ada"
# libssl-dev and the module for host names are libraries that a bundle could borrow.
DESKTOP_PACKAGES = "openssh-client,passwd,libssl-dev,libnss-myhostname"
# The header of a program for arm64, and the bits of it that count.
ARM64_MAGIC = r"\x7fELF\x02\x01\x01" + 9 * r"\x00" + r"\x02\x00\xb7\x00"
ARM64_MASK = 7 * r"\xff" + r"\x00" + 8 * r"\xff" + r"\xfe\xff\xff\xff"


def busybox_root(folder):
    """A static busybox, and nothing else: no C library, no users, no fonts."""
    for part in "bin", "dev", "proc", "tmp", "srv", "opt":
        (folder / part).mkdir(parents=True)
    shutil.copy("/bin/busybox", folder / "bin")
    output_of("chroot", folder, "/bin/busybox", "--install", "-s", "/bin")
    return folder


class Desktop(ExitStack):
    """A read-only system with a user, who has unpacked the archive with that system's tar. The folder is then read-only too."""

    def __init__(self, system, prefix=()):
        super().__init__()
        self.prefix = list(prefix)
        self.folder = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.root = (busybox_root(self.folder / "root") if system == "busybox"
                     else roots.kept_root("desktop", system, DESKTOP_PACKAGES, f"useradd -u {USER} -d {HOME} ada"))
        self.home = self.folder / "srv/ada"
        for owned in self.home, self.home / "traces", self.home / "run", self.folder / "opt":
            output_of("install", "-d", "-m", "700", "-o", USER, owned)
        self.variables = {"PATH": f"{HOME}/bin:/usr/bin:/bin", "HOME": HOME, "XDG_RUNTIME_DIR": f"{HOME}/run"}
        archive = Path(shutil.copy(package("portable", None), self.home))
        self.bundle = f"/opt/my programs/{archive.name.removesuffix('.tar.gz')}"
        self.opt = "--bind"
        unpack = 'mkdir bin "${2%/*}"; tar -xzf "$1" -C "${2%/*}"; ln -s "$2"/bin/* bin'
        self.run("sh", "-ec", unpack, "sh", archive.name, self.bundle)
        self.opt = "--ro-bind"
        self.variables |= tracing(f"{HOME}/traces")

    def command(self, *words):
        system = ["bwrap", "--ro-bind", self.root, "/", "--dev", "/dev", "--proc", "/proc", "--perms", "1777", "--tmpfs", "/tmp",
                  "--ro-bind-try", "/tmp/.X11-unix", "/tmp/.X11-unix", "--bind", self.folder / "srv", "/srv",
                  self.opt, self.folder / "opt", "/opt", "--ro-bind", "/bin/busybox", "/tmp/busybox", "--chdir", HOME]
        become = ["/tmp/busybox", "nsenter", "-F", "-S", USER, "-G", USER, "env", "-i"]
        variables = [f"{name}={value}" for name, value in self.variables.items()]
        return list(map(str, [*self.prefix, *system, *become, *variables, *words]))

    def run(self, *words):
        return output_of(*self.command(*words), stdin=subprocess.DEVNULL)

    @contextmanager
    def window(self):
        """Yields the seconds since the start of the window, which has a new local cluster."""
        started = time.monotonic()
        shell = 'echo $$ >window.pid; exec ringmaster --nodes 5 --base-port 0'
        with subprocess.Popen(self.command("sh", "-c", shell), stdin=subprocess.DEVNULL):
            try:
                yield lambda: time.monotonic() - started
            finally:
                os.kill(int((self.home / "window.pid").read_text()), 15)
                self.run("ringctl", "cluster", "stop")

    def await_local_cluster(self):
        put = self.command("ringctl", "put", "k", "v", "--dir", f"{HOME}/.local/share/ringmaster/local")
        wait_for("the local cluster takes a write", lambda: subprocess.run(put, capture_output=True).returncode == 0)

    def foreign_libraries(self):
        own, foreign = traced_libraries(self.home / "traces", self.bundle)
        assert "libc.so.6" in own, "nothing was traced"
        return foreign


@contextmanager
def arm64_programs_run():
    """Lets the kernel start programs for arm64 with qemu, also on the test hosts."""
    with tempfile.TemporaryDirectory() as formats, ExitStack() as stack:
        output_of("mount", "-t", "binfmt_misc", "none", formats)
        stack.callback(output_of, "umount", formats)
        name = f"ringmaster-{os.getpid()}"
        Path(formats, "register").write_text(f":{name}:M::{ARM64_MAGIC}:{ARM64_MASK}:/usr/bin/qemu-aarch64-static:F")
        stack.callback(Path(formats, name).write_text, "-1")
        yield


class Anywhere(unittest.TestCase):
    def setUp(self):
        PICTURES.mkdir(exist_ok=True)

    def test_the_files_are_small_enough(self):
        for pattern, megabytes in MEGABYTES.items():
            file = max(PACKAGES.glob(pattern), key=os.path.getmtime)
            output_of("sha256sum", "--check", f"{file.name}.sha256", cwd=PACKAGES)
            print(f"{file.name}: {file.stat().st_size / 1e6:.1f} MB")
            self.assertLessEqual(file.stat().st_size, megabytes * 1e6)

    def test_the_window_under_x11(self):
        for system in "bullseye", "sid", "busybox":
            with self.subTest(system), x_display() as display, Desktop(system) as desktop:
                desktop.variables |= {"DISPLAY": display, "QT_IM_MODULE": "ibus"}
                with desktop.window() as seconds:
                    wait_for("the window is visible", lambda: shows_window(display))
                    print(f"{system}: the window is visible after {seconds():.2f} s")
                    desktop.await_local_cluster()
                desktop.run("ringmaster", "--screenshot", "live", "tour.png", "--select", ":failover", "--frames", "90",
                            "--nodes", "5", "--base-port", "0", "--dir", "tour")
                desktop.run("ringctl", "cluster", "stop", "--dir", "tour")
                shutil.copy(desktop.home / "tour-090.png", PICTURES / f"{system}.png")
                desktop.run("ringmaster", "--present", "conflict", "--screenshot", "present", "story.pdf")
                self.assertEqual(desktop.foreign_libraries(), set())

    def test_the_window_under_wayland(self):
        with Desktop("busybox") as desktop:
            variables = os.environ | {"XDG_RUNTIME_DIR": str(desktop.home / "run"), "WAYLAND_DISPLAY": "wayland-1"}
            weston = desktop.enter_context(subprocess.Popen(
                ["weston", "--backend=headless-backend.so", "--use-pixman", "--debug", "--socket=wayland-1", "--width=1440",
                 "--height=900", "--idle-time=0"], env=variables, stderr=subprocess.DEVNULL))
            desktop.callback(weston.terminate)
            wait_for("weston listens", (desktop.home / "run/wayland-1").exists)
            os.chown(desktop.home / "run/wayland-1", int(USER), 0)
            desktop.variables["WAYLAND_DISPLAY"] = "wayland-1"
            with desktop.window():
                desktop.await_local_cluster()
                output_of("weston-screenshooter", env=variables, cwd=desktop.folder)
            shutil.copy(next(desktop.folder.glob("wayland-screenshot*.png")), PICTURES / "wayland.png")
            self.assertIn("libxdg-shell.so", traced_libraries(desktop.home / "traces", desktop.bundle)[0])
            self.assertEqual(desktop.foreign_libraries(), set())

    def laptop_of(self, hosts):
        """Debian 11, with the ssh settings of the hosts."""
        desktop = self.enterContext(Desktop("bullseye", hosts.on_laptop()))
        settings = desktop.home / ".ssh"
        settings.mkdir()
        for name in "id", "known_hosts":
            shutil.copy(hosts.folder / name, settings)
        (settings / "config").write_text(hosts.ssh_config.read_text().replace(str(hosts.folder), f"{HOME}/.ssh"))
        output_of("chown", "-R", USER, settings)
        # ssh closes the loader's descriptor, so a trace would go into its sockets.
        (desktop.home / "bin/ssh").write_text('#!/bin/sh\nunset LD_DEBUG\nexec /usr/bin/ssh "$@"\n')
        (desktop.home / "bin/ssh").chmod(0o755)
        return desktop

    def second_build_for(self, desktop):
        """The archive once more in the user's home, with one other word in the help of its node."""
        desktop.run("cp", "-a", desktop.bundle, "next")
        node = desktop.home / "next/libexec/ringnode/program"
        old, new = (words.encode("utf-16-le") for words in ("one node of a", "ONE node of a"))
        self.assertIn(old, node.read_bytes())
        node.write_bytes(node.read_bytes().replace(old, new))
        return "next/bin/ringctl"

    def test_a_mixed_cluster_on_servers(self):
        self.enterContext(arm64_programs_run())
        hosts = self.enterContext(HostSet(f"anywhere-{os.getpid()}"))
        hosts.up([Host("db1"), Host("db2", debian=13, init="systemd"), Host("arm")])
        hosts.set_machine("arm", "aarch64")
        laptop = self.laptop_of(hosts)
        start = ["ringctl", "cluster", "start", "--on", "db1,db2,arm", "--name", "shop", "--yes"]
        refusal = " ".join(subprocess.run(laptop.command(*start), text=True, capture_output=True).stderr.split())
        self.assertRegex(refusal, "arm has the architecture aarch64")
        name = re.search(r"Put (\S+) of this build", refusal)[1]
        shutil.copy(PACKAGES / name, laptop.folder / "opt/my programs")
        laptop.run(*start)

        def builds():
            status = json.loads(laptop.run("ringctl", "cluster", "status", "--json", "--dir", "shop"))
            self.assertEqual([node["state"] for node in status["nodes"]], 3 * ["serving"])
            return [node["build"] for node in status["nodes"]]
        before = builds()
        self.assertIn("architecture aarch64", hosts.shell("arm", "cat ringmaster/shop/n3/build/bundle.txt", user="op"))
        (laptop.home / "drinks.csv").write_bytes("key,value\ntea,緑茶\n".encode("shift_jis"))
        laptop.run("ringctl", "import", "drinks.csv", "--encoding", "shift_jis", "--dir", "shop")
        print(laptop.run("ringctl", "check", "--dir", "shop"))
        self.assertEqual(laptop.foreign_libraries(), set())

        shutil.copy(PACKAGES / name, laptop.home)
        laptop.run(self.second_build_for(laptop), "cluster", "upgrade", "--dir", "shop", "--yes")
        self.assertEqual([old != new for old, new in zip(before, builds())], [True, True, False])
        self.assertEqual(laptop.run("ringctl", "get", "tea", "--quorum", "3", "--dir", "shop").strip(), "緑茶")


if __name__ == "__main__":
    unittest.main()
