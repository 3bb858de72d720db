# SPDX-License-Identifier: GPL-3.0-or-later
"""The life of a cluster on bare servers behind a jump host: every job, while an application uses the cluster."""

import contextlib
import shutil
import unittest

from on_servers import Application, Host, OnServers


class UnderLoadTest(OnServers):
    SERVERS = [Host("db1"), Host("db2", debian=13, init="systemd"), Host("db3"), Host("db4"), Host("db5", init="systemd")]

    def test_every_job_under_load(self):
        self.run_steps(
            self.create_needs_one_command, self.the_application_connects, self.another_spelling_makes_no_second_authority,
            self.a_node_is_killed_paused_and_started, self.configure_reaches_every_node, self.a_bad_option_is_taken_back,
            self.an_upgrade_goes_forward_and_back, self.certificates_are_renewed_without_a_stop, self.a_server_is_added,
            self.the_first_server_is_lost_and_replaced, self.a_retired_server_gets_nothing_again,
            self.a_wiped_member_gets_no_key_until_it_is_replaced, self.a_backup_is_verified,
            self.a_second_laptop_takes_over, self.the_cluster_moves_to_a_new_authority, self.no_acknowledged_write_is_lost,
            self.destroy_removes_only_what_is_ours)

    @contextlib.contextmanager
    def undisturbed(self):
        """The application writes before and after the block, and sees no error."""
        self.await_writes()
        yield
        self.await_writes()
        self.assertEqual(self.application.call("take_errors"), [])

    def await_writes(self):
        enough = self.application.call("writes") + 10
        self.wait_for("the application writes", lambda: self.application.call("writes") >= enough)

    def job_with_one_login(self, *arguments):
        servers = sorted(set(self.of_nodes("server").values()))
        before = [self.hosts.logins(server) + 1 for server in servers]
        self.job(*arguments)
        self.assertEqual([self.hosts.logins(server) for server in servers], before, f"the logins at {servers}")

    def tell_the_application(self):
        """It learns the addresses, but keeps the authority's certificate that it has."""
        self.urls = list(self.of_nodes("url").values())
        self.application.call("use", self.urls, self.authority, self.token)

    def at_each_node(self, call, *arguments):
        return [self.application.call(call, url, *arguments) for url in self.urls]

    def save_keys_of(self, server, node):
        self.stolen = self.home / f"keys of {node}"
        self.stolen.mkdir()
        for file in ("node.crt", "node.key"):
            (self.stolen / file).write_text(self.as_op(server, f"cat ringmaster/shop/{node}/tls/{file}"))
        self.ringctl(*self.with_stolen_keys())

    def with_stolen_keys(self):
        return ["user", "list", "--cert", self.stolen / "node.crt", "--key", self.stolen / "node.key"]

    def create_needs_one_command(self):
        self.bare = {host.name: self.files_of_op(host.name) for host in self.SERVERS}
        self.create("db1,db2,db3")
        self.assertEqual([self.hosts.logins(server) for server in ("db1", "db2", "db3")], [1, 1, 1])
        self.assertEqual(self.of_nodes("state"), {"n1": "serving", "n2": "serving", "n3": "serving"})
        self.wait_for("no ssh is left on the laptop", self.hosts.laptop_processes, [])
        secret = (self.folder / "pki/ca.key").read_text().splitlines()[1]
        for server in ("db1", "db2", "db3"):
            self.assertEqual(self.as_op(server, 'grep -rlF -e "$1" . || true', secret), "")
            self.assertEqual(self.as_op(server, "find . -name '*.key' -perm /077"), "")

    def the_application_connects(self):
        self.ringctl("user", "add", "shop", "--role", "writer", "--no-password")
        self.token = self.ringctl("token", "create", "shop").strip()
        self.authority = (self.folder / "pki/ca.crt").read_text()
        self.application = self.enterContext(contextlib.closing(Application(self.hosts)))
        self.tell_the_application()
        self.await_writes()
        self.assertEqual(self.ringctl("get", "key-1", "--raw"), "value of key-1")

    def another_spelling_makes_no_second_authority(self):
        again = ["start", "--on", "op@db1,db2,db3", "--name", "shop", "--ssh-config", self.hosts.ssh_config]
        with self.undisturbed():
            self.assertIn("adopt", self.refusal(*again, folder=self.home / "another folder"))
            self.spawn("cluster", *again, "--yes").communicate()
            self.job("start")
        self.assertEqual((self.folder / "pki/ca.crt").read_text(), self.authority)
        self.assertEqual(self.at_each_node("put_at", 10), [200] * 3)

    def a_node_is_killed_paused_and_started(self):
        with self.undisturbed():
            self.ringctl("cluster", "kill", "n1")
            self.await_states(n1="killed", n2="serving", n3="serving")
            self.assertEqual(self.node_processes("db1"), [])
            self.assertIn("serving", self.ringctl("cluster", "logs", "n1", "--lines", "200"))
            self.ringctl("cluster", "start", "n1")
            self.await_serving("n1", "n2", "n3")
            self.ringctl("cluster", "pause", "n3")
            self.await_states(n1="serving", n2="serving", n3="paused")
            self.ringctl("cluster", "resume", "n3")
            self.await_serving("n1", "n2", "n3")

    def configure_reaches_every_node(self):
        self.assertEqual(self.at_each_node("put_at", 3000), [200] * 3)
        with self.undisturbed():
            self.job_with_one_login("configure", "--set", "max-value-bytes=2000")
        self.assertEqual(self.at_each_node("put_at", 3000), [413] * 3)

    def a_bad_option_is_taken_back(self):
        # No check sees a port that is bound without a listener, so only the last node's start fails.
        self.hosts.shell("db3", 'perl -MSocket -e "$1" >/dev/null 2>&1',
                         "socket(S, AF_INET, SOCK_STREAM, 0); bind(S, sockaddr_in(6379, INADDR_ANY)) or die; fork or sleep")
        first_pid = self.nodes()["n1"]["pid"]
        with self.undisturbed():
            said = self.refusal("configure", "--set", "redis=6379", "--unset", "max-value-bytes", code=1)
            self.await_serving("n1", "n2", "n3")
        self.assertRegex(said, "n3.*6379")
        self.assertNotEqual(self.nodes()["n1"]["pid"], first_pid)
        self.assertEqual(self.at_each_node("put_at", 3000), [413] * 3)
        self.assertFalse(self.status().get("unfinished"))

    def running_builds(self):
        builds = set()
        for node in self.nodes().values():
            builds.add(node["build"])
            self.assertIn(f"/builds/{node['build']}/", self.hosts.shell(node["server"], f"cat /proc/{node['pid']}/maps"))
        return builds

    def an_upgrade_goes_forward_and_back(self):
        first = self.running_builds()
        with self.undisturbed():
            self.job_with_one_login("upgrade", "--programs", self.second_build())
            second = self.running_builds()
            self.assertEqual((len(second), first & second), (1, set()))
            self.job_with_one_login("upgrade", "--back")
            self.assertEqual(self.running_builds(), first)
            self.ringctl("cluster", "finalize", "--yes")

    def certificates_are_renewed_without_a_stop(self):
        pids, old = self.of_nodes("pid"), set(self.at_each_node("certificate_at"))
        with self.undisturbed():
            self.job_with_one_login("renew")
        self.assertEqual(set(self.at_each_node("certificate_at")) & old, set())
        self.assertEqual(self.of_nodes("pid"), pids)

    def a_server_is_added(self):
        with self.undisturbed():
            self.job_with_one_login("join", "--on", "db4")
            self.tell_the_application()
        self.assertEqual(self.at_each_node("put_at", 3000), [413] * 4)

    def the_first_server_is_lost_and_replaced(self):
        self.save_keys_of("db1", "n1")
        self.hosts.power_off("db1")
        self.await_states(n1="unknown", n2="serving", n3="serving", n4="serving")
        self.assertEqual(self.ringctl("get", "key-1", "--raw"), "value of key-1")
        self.job("replace", "n1", "--on", "db5")
        self.await_serving("n2", "n3", "n4", "n5")
        self.assertIn("refuses your certificate", self.ringctl(*self.with_stolen_keys(), code=None))
        self.tell_the_application()
        self.application.call("take_errors")
        self.job("stop")
        self.job("start")
        self.assertEqual(self.at_each_node("put_at", 10), [200] * 4)
        self.await_writes()
        self.application.call("take_errors")

    def a_retired_server_gets_nothing_again(self):
        self.save_keys_of("db4", "n4")
        with self.undisturbed():
            self.job("retire", "db4")
        self.assertEqual(self.node_processes("db4"), [])
        self.assertIn("refuses your certificate", self.ringctl(*self.with_stolen_keys(), code=None))
        self.hosts.wipe("db4")
        self.job("start")
        self.assertEqual(self.hosts.logins("db4"), 0)
        self.assertEqual(self.of_nodes("server"), {"n2": "db2", "n3": "db3", "n5": "db5"})
        self.tell_the_application()

    def a_wiped_member_gets_no_key_until_it_is_replaced(self):
        self.hosts.wipe("db3")
        self.await_states(n2="serving", n3="missing", n5="serving")
        self.spawn("cluster", "start", "--yes").communicate()
        self.assertIn("does not hold n3", self.refusal("start", "n3"))
        self.assertEqual(self.as_op("db3", "find . -name '*.key'"), "")
        self.job("replace", "n3", "--on", "db3")
        self.await_serving("n2", "n5", "n6")
        self.tell_the_application()
        self.application.call("take_errors")

    def a_backup_is_verified(self):
        with self.undisturbed():
            self.job("schedule", "--when", "03:00", "--keep", "2", "--on", "db2")
            self.job("schedule", "--now")
        backup = self.status()["backup"]
        self.assertEqual((backup["server"], backup["keep"], backup["last"]["verified"]), ("db2", 2, True))

    def a_second_laptop_takes_over(self):
        self.ringctl("cluster", "save-authority", self.home / "safe")
        shutil.rmtree(self.folder)
        self.folder = self.home / "second laptop"
        with self.undisturbed():
            self.job("adopt", "--on", "db5", "--ssh-config", self.hosts.ssh_config, "--authority", self.home / "safe")
            self.job("renew")
        self.await_serving("n2", "n5", "n6")
        self.assertEqual(self.ringctl("get", "key-1", "--raw"), "value of key-1")

    def the_cluster_moves_to_a_new_authority(self):
        self.assertIn("ca.crt", " ".join(self.job("renew", "--new-authority")["notes"]))
        self.assertRaises(ConnectionError, self.at_each_node, "certificate_at")
        self.authority = (self.folder / "pki/ca.crt").read_text()
        self.tell_the_application()
        self.await_writes()
        self.job("schedule", "--now")

    def no_acknowledged_write_is_lost(self):
        self.assertEqual(self.application.call("lost"), [])
        print(f"{self.application.call('writes')} acknowledged writes")

    def destroy_removes_only_what_is_ours(self):
        self.as_op("db3", "echo mine >ringmaster/shop/notes")
        self.refusal("destroy", "shoe")
        self.await_serving("n2", "n5", "n6")
        self.job("destroy", "shop")
        left = {}
        for server in ("db2", "db3", "db5"):
            self.assertEqual(self.node_processes(server), [])
            new = set(self.files_of_op(server)) - set(self.bare[server])
            left[server] = sorted(line.partition("/op/")[2] or line for line in new if "/backups/" not in line)
        self.assertEqual({server: [path for path in paths if "ringmaster" in path] for server, paths in left.items()}, {
            "db2": ["ringmaster", "ringmaster/shop", "ringmaster/shop/backups"],
            "db3": ["ringmaster", "ringmaster/shop", "ringmaster/shop/notes"],
            "db5": []})
        self.assertFalse((self.folder / "cluster.json").exists())


if __name__ == "__main__":
    unittest.main()
