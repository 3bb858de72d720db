# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the image as the manifest of packaging/kubernetes says. umoci unpacks it, namespaces stand for the container engine,
and /etc/hosts for the headless service."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from packed import ROOT, Sandbox, output_of, package, wait_for

MANIFEST = (ROOT / "packaging/kubernetes/ringmaster.yml").read_text()
PODS = {f"ringmaster-{i}": f"192.0.2.{i + 1}" for i in range(3)}
HOSTS = "".join(f"{address} {pod}.ringmaster ringmaster\n" for pod, address in PODS.items())
DNS_CACHE_SECONDS = 30  # of CoreDNS, as kubeadm sets it up
# $1: the image's files, $2: the pod's root, $3: its volume, $4: its secret; then the command. The root is read-only.
START = """mount --bind "$1" "$2"; mount -o remount,bind,ro "$2"; mount -t proc proc "$2/proc"; mount --rbind /dev "$2/dev"
           mount --bind "$3" "$2/data"; mount --bind -o ro "$4" "$2/tls"; shift 4; exec "$@" """


def shell(script):
    subprocess.run(["sh", "-ec", "PATH=$PATH:/usr/sbin\n" + script], check=True)


def setUpModule():
    if os.getuid() != 0:
        raise unittest.SkipTest("only root can run a program as the image's user")
    if "RINGMASTER_UNSHARED" not in os.environ:
        os.environ["RINGMASTER_UNSHARED"] = "1"
        os.execvp("unshare", ["unshare", "-nm", sys.executable, "-B", *sys.argv])


class Manifest(unittest.TestCase):
    def test_new_pods_start_together_and_find_each_other(self):
        self.assertRegex(MANIFEST, "(?s)publishNotReadyAddresses: true.*podManagementPolicy: Parallel")

    def test_an_update_waits_until_dns_has_forgotten_the_old_address(self):
        for setting in ("minReadySeconds", "initialDelaySeconds"):
            self.assertGreaterEqual(int(re.search(rf"(?m)^ +{setting}: (\d+)", MANIFEST)[1]), DNS_CACHE_SECONDS)

    def test_the_pod_has_what_the_security_level_restricted_demands(self):
        for setting in ("runAsNonRoot: true", "seccompProfile: {type: RuntimeDefault}", "allowPrivilegeEscalation: false",
                        "capabilities: {drop: [ALL]}"):
            self.assertIn(setting, MANIFEST)


class Image(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        """umoci finds the image by the manifest's name, and verifies each digest."""
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        layout = folder / "layout"
        layout.mkdir()
        output_of("tar", "-C", layout, "-xf", package("image", folder))
        name = re.search(r"image: (\S+)", MANIFEST)[1]
        output_of("umoci", "unpack", "--image", f"{layout}:{name}", folder / "unpacked")
        cls.files = folder / "unpacked/rootfs"
        for mount_point in "proc", "dev", "tls":
            (cls.files / mount_point).mkdir()
        (cls.files / "etc/hosts").write_text(HOSTS)
        [listed] = json.loads((layout / "manifest.json").read_text())
        cls.settings = json.loads((layout / listed["Config"]).read_text())["config"]
        cls.user, cls.group = cls.settings["User"].split(":")

    def setUp(self):
        self.box = self.enterContext(Sandbox(Path(os.environ["RINGMASTER_BIN_DIR"])))
        self.pods = {}

    def start(self, pod):
        shell(f"""ip netns add {pod}; ip link add {pod} type veth peer name eth0 netns {pod}; ip link set {pod} master pods up
                  ip -n {pod} address add {PODS[pod]}/24 dev eth0; ip -n {pod} link set eth0 up; ip -n {pod} link set lo up""")
        root, volume = (self.box.folder / f"{pod}.{part}" for part in ("root", "volume"))
        root.mkdir()
        shutil.copytree(self.files / "data", volume)
        arguments = re.findall(r"- (--\S+)", MANIFEST.replace("$(POD)", pod))
        self.pods[pod] = self.box.spawn(
            ["nsenter", f"--net=/run/netns/{pod}", "unshare", "--mount", "--pid", "--kill-child", "sh", "-ec", START, "sh",
             self.files, root, volume, self.box.folder / "secret", "env", "-i", *self.settings["Env"], shutil.which("unshare"),
             "--root", root, "--wd", self.settings["WorkingDir"], "--setgid", self.group, "--setuid", self.user,
             *self.settings["Entrypoint"], *arguments], self.box.folder / f"{pod}.log")
        self.addCleanup(subprocess.run, ["pkill", "-KILL", "-P", str(self.pods[pod].pid)])

    def process_of(self, pod):
        return int(output_of("pgrep", "-P", self.pods[pod].pid))

    def execute(self, pod, *command):
        enter = [shutil.which("nsenter"), "--target", str(self.process_of(pod)), "--mount", "--pid", "--net", "--root", "--wd",
                 "--setgid", self.group, "--setuid", self.user]
        return subprocess.run([*enter, *command], env=dict(entry.split("=", 1) for entry in self.settings["Env"]), text=True,
                              capture_output=True)

    def health_check(self, pod):
        kind, *command = self.settings["Healthcheck"]["Test"]
        self.assertEqual(kind, "CMD")
        return self.execute(pod, *command).returncode

    def make_network_and_secret(self):
        (self.box.folder / "hosts").write_text(HOSTS)
        shell(f"""mount --bind {self.box.folder}/hosts /etc/hosts; mount -t tmpfs none /run
                  ip link add pods type bridge; ip address add 192.0.2.9/24 dev pods; ip link set pods up""")
        self.box.use_tls()
        self.box.environment |= {"RESOLV_MULTI": "on", "RINGCTL_URL": "ringmaster:8101"}
        for pod in PODS:
            self.box.ctl("pki", "issue", "pki", "--node", pod, "--host", f"{pod}.ringmaster,ringmaster")
        shell(f"""cd {self.box.folder}; install -d -m 755 secret
                  install -m 440 -g {self.group} -t secret pki/ca.crt pki/root.* pki/ringmaster-*""")

    def test_three_pods_form_a_closed_cluster_without_root(self):
        self.assertEqual(self.settings["Volumes"], {"/data": {}})
        self.make_network_and_secret()
        first, *others = PODS
        self.start(first)
        wait_for("the first pod listens", lambda: " listening " in (self.box.folder / f"{first}.log").read_text())
        self.assertEqual(self.health_check(first), 1, "it waits for the others")
        for pod in others:
            self.start(pod)
        wait_for("three replicas take a write", lambda: self.box.run("ringctl", "put", "k", "tea", "--quorum=3").returncode == 0)
        wait_for("all are healthy", lambda: [self.health_check(pod) for pod in PODS] == [0, 0, 0])
        self.assertEqual(self.box.run("ringctl", "health", "--local").stdout, "No ringnode runs here.\n")
        self.box.ctl("check", "--seconds", "3")
        self.assertRegex(Path(f"/proc/{self.process_of(first)}/status").read_text(), r"Uid:\t10001\t(?s:.*)CapEff:\t0+\n")

        # The image has none of Debian's folders for authorities, so it stands for another system.
        get = ["ringctl", "get", "k", "--url", f"https://{first}.ringmaster:8101", "--cert", "/tls/root.crt"]
        self.assertNotEqual(self.execute(first, *get).returncode, 0)
        shell(f"install -D -m 644 {self.box.pki}/ca.crt {self.files}/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem")
        self.assertEqual(self.execute(first, *get).stdout.strip(), "tea")

        os.kill(self.process_of(first), 15)
        self.assertEqual(self.pods[first].wait(60), 0)
        self.assertTrue(any((self.box.folder / f"{first}.volume/node").iterdir()))


if __name__ == "__main__":
    unittest.main()
