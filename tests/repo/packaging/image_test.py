# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the command line of packaging/kubernetes in three network namespaces, with /etc/hosts as the headless service."""

import os
import re
import subprocess
import sys
import unittest

from usage import ROOT, Usage, wait_for

MANIFEST = (ROOT / "packaging/kubernetes/ringmaster.yml").read_text()
PODS = {f"ringmaster-{i}": f"192.0.2.{i + 1}" for i in range(3)}
DNS_CACHE_SECONDS = 30  # of CoreDNS, as kubeadm sets it up


def shell(script):
    subprocess.run(["sh", "-ec", "PATH=$PATH:/usr/sbin\n" + script], check=True)


def setUpModule():
    if "RINGMASTER_UNSHARED" not in os.environ:
        os.environ["RINGMASTER_UNSHARED"] = "1"
        os.execvp("unshare", ["unshare", "-nm" if os.getuid() == 0 else "-rnm", sys.executable, "-B", __file__])


class Kubernetes(Usage):
    def test_three_pods_that_start_together_form_one_cluster(self):
        self.assertRegex(MANIFEST, "(?s)publishNotReadyAddresses: true.*podManagementPolicy: Parallel")
        entry = re.search(r'ENTRYPOINT \["(.*)"\]', (ROOT / "packaging/kubernetes/Containerfile").read_text())[1]
        hosts = self.save("hosts", "".join(f"{address} {pod}.ringmaster ringmaster\n" for pod, address in PODS.items()))
        shell(f"""mount --bind {hosts} /etc/hosts; mount -t tmpfs none /run
                  ip link add pods type bridge; ip address add 192.0.2.9/24 dev pods; ip link set pods up""")
        self.box.use_tls()
        self.box.environment |= {"RESOLV_MULTI": "on", "RINGCTL_URL": "ringmaster:8101"}
        for pod, address in PODS.items():
            shell(f"""ip netns add {pod}; ip link add {pod} type veth peer name eth0 netns {pod}; ip link set {pod} master pods up
                      ip -n {pod} address add {address}/24 dev eth0; ip -n {pod} link set eth0 up; ip -n {pod} link set lo up""")
            self.box.ctl("pki", "issue", "pki", "--node", pod, "--host", f"{pod}.ringmaster,ringmaster")
            mounted = MANIFEST.replace("$(POD)", pod).replace("=/tls", "=pki").replace("=/data", "=" + pod)
            self.box.spawn(["ip", "netns", "exec", pod, self.box.programs / entry, *re.findall(r"- (--\S+)", mounted)],
                           self.box.folder / f"{pod}.log")
        wait_for("three replicas take a write", lambda: self.box.run("ringctl", "put", "k", "tea", "--quorum=3").returncode == 0)
        for pod in PODS:
            self.assertIn("tea", self.box.ctl("get", "k", "--url", f"{pod}.ringmaster:8101"))

    def test_an_update_waits_until_dns_has_forgotten_the_old_address(self):
        for setting in ("minReadySeconds", "initialDelaySeconds"):
            self.assertGreaterEqual(int(re.search(rf"(?m)^ +{setting}: (\d+)", MANIFEST)[1]), DNS_CACHE_SECONDS)

    def test_the_pod_has_what_the_security_level_restricted_demands(self):
        for setting in ("runAsNonRoot: true", "seccompProfile: {type: RuntimeDefault}", "allowPrivilegeEscalation: false",
                        "capabilities: {drop: [ALL]}"):
            self.assertIn(setting, MANIFEST)


if __name__ == "__main__":
    unittest.main()
