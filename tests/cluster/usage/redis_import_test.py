# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports from a real redis-server. RINGMASTER_SEED=N fills it with other keys."""

import json
import random
import re
import signal
import socket
import threading
import unittest

from resp import Resp
from usage import Usage, settle, test_seed, wait_for

DAY = 86_400
READS = {"+string": "GET", "+hash": "HGETALL", "+set": "SMEMBERS"}


def random_keys(chance, count):
    """Yields the commands that make a key, and whether the key can come along."""
    def word(least=0):
        size = chance.choice([least, 1, 8, 40])
        return chance.choice([chance.randbytes(size), b"%d" % chance.randrange(-99, 99), "\ufeffcafé\n".encode()])

    def words(step=1):
        return [word() for _ in range(step * chance.choice([1, 3, 200]))]

    for number in range(count):
        key = word() + b"/%d" % number
        kind, arguments = chance.choice(4 * [("SET", lambda: [word()]), ("HSET", lambda: words(2)), ("SADD", words)] + [
            ("RPUSH", words), ("ZADD", lambda: [1, word()]), ("XADD", lambda: ["*", "field", word()])])
        ttl = chance.choice([None, None, chance.randrange(3600, 400 * DAY)])
        yield key, [(kind, key, *arguments()), *([("EXPIRE", key, ttl)] if ttl else [])], kind in ("SET", "HSET", "SADD")
    for key, *command in [(b"", "SET", "v"), (b"k" * 5000, "SET", "v"), (b"huge", "SET", b"v" * 2_000_000),
                          (b"huge hash", "HSET", "field", b"v" * 2_000_000), (b"huge set", "SADD", *range(100_001)),
                          (b"for ever", "SETEX", 4000 * DAY, "v"), (b"redis-db/1/cart", "SET", "v")]:
        yield key, [(command[0], key, *command[1:])], False


def contents(link, keys):
    """The type, the value and the TTL of each key."""
    kinds = link.pipeline([("TYPE", key) for key in keys])
    values = link.pipeline([(READS.get(kind, "GET"), key) for kind, key in zip(kinds, keys)])
    ttls = link.pipeline([("TTL", key) for key in keys])
    unordered = {"+hash": lambda value: dict(zip(value[::2], value[1::2])), "+set": set}
    return [(kind, unordered.get(kind, lambda same: same)(value), ttl) for kind, value, ttl in zip(kinds, values, ttls)]


class RedisImport(Usage):
    def start_redis(self, *options):
        self.address = self.box.host, self.box.free_port()
        self.redis = self.box.spawn(["redis-server", "--bind", self.address[0], "--port", self.address[1], "--save", "",
                                     "--protected-mode", "no", *options], self.box.folder / "redis.log")
        wait_for("Redis listens", lambda: Resp(self.box, self.address))
        self.url = "redis://%s:%d" % self.address
        return Resp(self.box, self.address)

    def report(self, code, *arguments, **environment):
        done = self.box.run("ringctl", "import", *arguments, "--json", environment=environment)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr[-2000:])
        return json.loads(done.stdout)

    def test_each_key_is_equal_or_named_although_a_node_is_killed(self):
        nodes, theirs = self.cluster(), self.start_redis()
        keys = list(random_keys(random.Random(test_seed()), 9000))
        for _, commands, _ in keys:
            theirs.pipeline(commands)
        changes = theirs("INFO", "persistence").split(b"rdb_changes_since_last_save:")[1].split()[0]
        dry = self.report(1, self.url, "--dry-run")
        self.assertEqual(nodes[0].api("keys?limit=1")["keys"], [])

        nodes[0].api("faults", "POST", {"links": [{"peer": node.name, "delay_ms": 50} for node in nodes[1:]]})
        output = self.box.folder / "import.out"
        job = self.box.spawn([self.box.programs / "ringctl", "import", self.url, "--json"], output)
        wait_for("the import has begun", lambda: nodes[1].api("keys?limit=1")["keys"])
        self.assertIsNone(job.poll())
        nodes[1].stop(signal.SIGKILL)
        self.cut(nodes[0], [])
        nodes[1].start(nodes)
        self.assertEqual(job.wait(300), 1)
        real = json.loads(output.read_text(errors="replace")[output.read_text(errors="replace").index("{\n"):])
        settle(nodes)

        arrive = [key for key, _, can_come in keys if can_come]
        self.assertEqual([(each["imported"], each["failed"]) for each in (dry, real)],
                         2 * [(len(arrive), len(keys) - len(arrive))])
        self.assertEqual(output.read_bytes().count(b"left out: "), real["failed"])
        self.assertEqual(len(real["left"]), 1000)
        self.assertLessEqual({"rpush", "zadd", "xadd"}, set(dry["lacking_commands"]))
        self.assertNotIn("hset", dry["lacking_commands"])
        ours = Resp(self.box, nodes[1].redis)
        for at in range(0, len(arrive), 200):
            part = arrive[at:at + 200]
            for key, here, there in zip(part, contents(ours, part), contents(theirs, part)):
                self.assertEqual(here[:2], there[:2], key)
                self.assertAlmostEqual(here[2], there[2], delta=120 if there[2] > 0 else 0, msg=key)
        self.assertEqual(ours("DBSIZE"), len(arrive))
        self.assertIn(b"rdb_changes_since_last_save:" + changes + b"\r", theirs("INFO", "persistence"))

    def test_a_second_run_brings_what_has_changed(self):
        node, theirs = self.cluster("--replicas", 1, size=1)[0], self.start_redis()
        ours = Resp(self.box, node.redis)
        for link in ours, theirs:
            link("SELECT", 2)
        theirs.pipeline([("SET", f"s*:{number}", number) for number in range(3000)])
        theirs.pipeline([("SET", "s*:ttl", "v", "EX", 1000), ("HSET", "s*:hash", "a", 1), ("SET", "set aside", "v")])
        node.write(b"s*:of database 0", b"v")
        source = [self.url + "/2", "--prefix", "s*:", "--literal"]
        self.assertEqual(self.report(0, *source)["imported"], 3002)
        self.assertEqual(self.report(0, *source, "--verify")["equal"], 3002)
        ours.pipeline([("INCRBY", "s*:7", 0), ("HINCRBY", "s*:hash", "a", 0)])
        theirs.pipeline([("SET", "s*:1", "new"), ("DEL", "s*:2", "s*:3"), ("SADD", "s*:3", "a"), ("EXPIRE", "s*:ttl", 5000)])

        said = self.said(6, "import", *source, "--verify")
        self.assertEqual({line for line in said.splitlines() if line.startswith(("differs", "only"))},
                         {"only here: redis-db/2/s*:2", *(f"differs: redis-db/2/s*:{name}" for name in (1, 3, "ttl"))})
        self.assertIn("--yes", self.said(2, "import", *source, "--prune"))
        second = self.report(0, *source, "--prune", "--yes")
        self.assertEqual((second["imported"], second["skipped"], second["pruned"]), (3, 2998, 1))
        self.report(0, *source, "--verify")
        self.assertEqual(ours.pipeline([("GET", "s*:1"), ("SMEMBERS", "s*:3"), ("EXISTS", "set aside")]), [b"new", [b"a"], 0])
        for mode in "--yes", "--dry-run":
            self.assertIn("nothing was pruned", self.said(6, "import", self.url, "--prune", mode))
        self.assertEqual(len(node.read(b"s*:of database 0")["siblings"]), 1)

    def test_a_key_that_can_no_longer_come_along_is_named(self):
        self.cluster("--replicas", 1, size=1)
        theirs = self.start_redis()
        theirs.pipeline([("SADD", "revoked", "a"), ("RPUSH", "list", "a")])
        self.assertEqual(self.report(1, self.url)["outdated"], 0)
        theirs.pipeline([("DEL", "revoked"), ("RPUSH", "revoked", "b")])
        for code, *options in (1,), (6, "--verify"):
            self.assertIn("keeps another value here: revoked", self.said(code, "import", self.url, *options))

    def test_a_hash_whose_fields_expire_is_left_out(self):
        """Debian's Redis has no such fields, so a script answers."""
        def words(*items):
            return b"*%d\r\n" % len(items) + b"".join(b"$%d\r\n%s\r\n" % (len(item), item) for item in items)

        def serve(listener):
            with listener.accept()[0] as link, link.makefile("rb") as stream:
                while count := stream.readline():
                    name, *rest = [stream.read(int(stream.readline()[1:]) + 2)[:-2] for _ in range(int(count[1:]))]
                    link.sendall(replies.get(name) or b"*2\r\n:-1\r\n:%d\r\n" % (60 if rest[0] == b"otp" else -1))

        replies = {b"DBSIZE": b":2\r\n", b"INFO": words(b"cmdstat_get:calls=1\r\ndb0:keys=2,subexpiry=1\r\n"),
                   b"SCAN": words(b"0", b"otp", b"user"), b"TYPE": b"+hash\r\n", b"HLEN": b":2\r\n", b"MEMORY": b":99\r\n",
                   b"PTTL": b":-1\r\n", b"HGETALL": words(b"a", b"x", b"b", b"y")}
        self.serve()
        listener = self.box.enter_context(socket.create_server((self.box.host, 0)))
        threading.Thread(target=serve, args=[listener], daemon=True).start()
        self.assertIn("no TTLs of fields", self.said(1, "import", "redis://%s:%d" % listener.getsockname()))
        self.assertEqual(self.box.ctl("keys").split(), ["user"])

    def test_a_shard_answers_only_for_its_own_keys(self):
        node, shards = self.cluster("--replicas", 1, size=1)[0], []
        for slots in (0, 5000), (5001, 16383):  # "b" is of the first, and "a" and "c" are of the second
            bus = self.box.free_port()
            shards.append(self.start_redis("--cluster-enabled", "yes", "--cluster-port", bus,
                                           "--cluster-config-file", f"{bus}.conf", "--cluster-announce-ip", self.box.host))
            shards[-1]("CLUSTER", "ADDSLOTSRANGE", *slots)
        shards[0]("CLUSTER", "MEET", *self.address, bus)
        wait_for("the shards serve", lambda: all(b"cluster_state:ok" in shard("CLUSTER", "INFO") for shard in shards))
        shards[1]("SET", "a", "v")
        for key in b"b", b"c":
            node.write(key, b"v")
        report = self.report(0, self.url, "--prune", "--yes")
        self.assertEqual((report["imported"], report["pruned"]), (1, 1))
        self.assertEqual(sorted(self.box.ctl("keys").split()), ["a", "b"])

    def test_a_replica_without_its_master_prunes_nothing(self):
        self.cluster("--replicas", 1, size=1)
        self.start_redis().pipeline([("SET", "k", "v"), ("REPLICAOF", self.box.host, self.box.free_port())])
        self.assertIn("may be old", self.said(0, "import", self.url))
        for mode in "--yes", "--dry-run":
            self.assertIn("lost its master", self.said(6, "import", self.url, "--prune", mode))

    def test_the_dry_run_names_the_subcommands_that_a_node_refuses(self):
        ours, theirs = Resp(self.box, self.cluster("--replicas", 1, size=1)[0].redis), self.start_redis()
        refused = set()
        for line in ("client getname,client id,client setname a,client info,client no-evict on,client tracking on,command count,"
                     "command info get,command list,config get save,config set timeout 0,memory usage k,script exists a,"
                     "script flush,script load return,script debug no").split(","):
            theirs(*line.split())
            if str(ours(*line.split())).startswith("-"):
                refused.add(" ".join(line.split()[:2]))
        self.assertIn("client tracking", refused)
        self.assertNotIn("--redis-multi", self.said(0, "import", self.url, "--dry-run"))
        theirs.pipeline([("MULTI",), ("SET", "a", 1), ("SET", "b", 2), ("EXEC",)])
        report = self.report(0, self.url, "--dry-run")
        self.assertEqual((set(report["lacking_commands"]), report["transactions"]), (refused, 1))
        self.assertIn("--redis-multi", report["warnings"][1])

    def test_a_sentinel_names_the_master_and_its_commands_are_not_the_applications(self):
        self.cluster("--replicas", 1, size=1)
        theirs, port = self.start_redis("--requirepass", "word"), self.box.free_port()
        theirs.pipeline([("AUTH", "word"), ("SELECT", 1), ("SET", "k", "v")])
        settings = self.save("sentinel.conf", f"bind {self.box.host}\nport {port}\nprotected-mode no\n"
                             "sentinel monitor shop %s %d 1\nsentinel auth-pass shop word\n" % self.address)
        self.box.spawn(["redis-server", settings, "--sentinel"], self.box.folder / "sentinel.log")
        wait_for("Sentinel watches", lambda: b"cmdstat_publish" in theirs("INFO", "commandstats"))
        sentinel, url = Resp(self.box, (self.box.host, port)), f"redis://:word@{self.box.host}:{port}/1"
        theirs.pipeline([("MULTI",), ("SLAVEOF", "NO", "ONE"), ("CLIENT", "KILL", "TYPE", "normal"), ("EXEC",)])  # a failover
        for address in url, self.url + "/1":
            report = self.report(0, address, "--dry-run", REDISCLI_AUTH="word")
            self.assertEqual((report["imported"], report["lacking_commands"], report["transactions"]), (1, {}, 0))
        self.assertIn("is no Sentinel", self.said(1, "import", self.url, "--source-master", "shop"))

        theirs("SUBSCRIBE", "news")
        sentinel("SENTINEL", "MONITOR", "gone", self.box.host, self.box.free_port(), 1)
        for choice in [], ["--source-master", "other"]:
            self.assertIn("(--source-master): gone, shop.", self.said(1, "import", url, *choice))
        self.assertIn("the master that the Sentinel", self.said(1, "import", url, "--source-master", "gone"))
        sentinel("ACL", "SETUSER", "default", "resetpass", ">own")
        self.assertIn("REDIS_SENTINEL_AUTH", self.said(1, "import", url, "--source-master", "shop"))
        report = self.report(0, url, "--source-master", "shop", REDIS_SENTINEL_AUTH="own")
        self.assertEqual((report["imported"], set(report["lacking_commands"])), (1, {"publish", "subscribe"}))

    def test_verify_while_a_node_is_away(self):
        nodes, theirs = self.cluster(), self.start_redis()
        theirs.pipeline([("SET", number, "v") for number in range(1000)])
        nodes[2].stop(signal.SIGKILL)
        self.report(0, self.url)
        theirs("DEL", *range(500))
        self.assertEqual(self.report(0, self.url, "--prune", "--yes")["pruned"], 500)
        self.assertIn(f"A node is away: {nodes[2].name}.", self.said(0, "import", self.url, "--verify"))

    def test_a_server_near_its_memory_limit_keeps_its_keys(self):
        self.cluster("--replicas", 1, size=1)
        theirs = self.start_redis("--maxmemory", "60mb", "--maxmemory-policy", "allkeys-lru")
        for number in range(400):
            theirs("HSET", number, "session", 100_000 * "v")
        theirs("ACL", "SETUSER", "blind", "on", ">word", "~*", "+@read", "-memory")
        self.assertEqual(self.report(0, self.url)["imported"], 400)
        self.assertEqual(self.report(0, self.url.replace("//", "//blind:word@"), "--verify")["equal"], 400)
        self.assertEqual(theirs("DBSIZE"), 400)

    def test_keys_that_the_server_evicts_meanwhile_are_not_pruned(self):
        node, theirs = self.cluster("--replicas", 1, size=1)[0], self.start_redis("--maxmemory-policy", "allkeys-lru")
        theirs.pipeline([("SET", number, 200 * "v") for number in range(30_000)])
        node.write(b"evicted", b"v")
        node.api("faults", "POST", {"disk": {"slow_ms": 200}})
        output = self.box.folder / "import.out"
        job = self.box.spawn([self.box.programs / "ringctl", "import", self.url, "--prune", "--yes"], output)
        wait_for("the import reads", lambda: b"cmdstat_get:" in theirs("INFO", "commandstats"))
        theirs("CONFIG", "SET", "maxmemory", "6mb")
        self.assertEqual(job.wait(300), 6, output.read_text())
        self.assertIn("Keys evicted meanwhile", output.read_text())
        self.assertEqual(len(node.read(b"evicted")["siblings"]), 1)

    def test_tls_and_a_user_who_only_reads(self):
        self.box.use_tls()
        root = self.cluster("--replicas", 1, size=1)[0]
        pki, port = self.box.pki, self.box.free_port()
        theirs = self.start_redis("--tls-port", port, "--tls-cert-file", pki / "n1.crt", "--tls-key-file", pki / "n1.key",
                                  "--tls-ca-cert-file", pki / "ca.crt")
        theirs.pipeline([("SET", "k", "v"), ("ACL", "SETUSER", "mover", "on", ">p@ss/word", "~*", "+@read"),
                         ("CONFIG", "SET", "requirepass", "another")])
        host, tls = f"{self.box.host}:{port}", ["--source-ca", pki / "ca.crt", "--source-cert", pki / "root.crt"]
        for address, options, words in [(f"rediss://{host}", tls, "NOAUTH"), (f"rediss://mover:wrong@{host}", tls, "WRONGPASS"),
                                        (f"rediss://:another@{host}", tls[2:], "--source-ca"),
                                        (f"redis://:another@{host}", [], "rediss://"),
                                        (f"rediss://another@{host}", tls, "colon")]:
            said = self.said(1, "import", address, *options)
            self.assertIn(words, said)
            self.assertNotRegex(said, "wrong@|another")
        self.assertNotIn("another", self.said(2, "import", f"redis+tls://:another@{host}"))
        self.assertEqual(self.report(0, f"rediss://mover:p%40ss%2Fword@{host}", *tls)["imported"], 1)
        self.assertEqual(self.report(0, f"valkeys://{host}/0", *tls, REDISCLI_AUTH="another")["skipped"], 1)
        root.api("users/viewer", "PUT", {"role": "reader"})
        token = root.api("tokens", "POST", {"user": "viewer", "ttl_s": 3600})["token"]
        self.assertEqual(self.report(0, f"rediss://:another@{host}", *tls, "--verify", RINGCTL_TOKEN=token)["equal"], 1)

    def test_a_lost_connection_is_made_again_but_not_to_a_restarted_server(self):
        node, theirs = self.cluster("--replicas", 1, size=1)[0], self.start_redis()
        node.api("faults", "POST", {"disk": {"slow_ms": 200}})
        for database, ends_well in enumerate([True, False]):
            theirs("SELECT", database)
            theirs.pipeline([("SET", number, "v") for number in range(30_000)])
            output = self.box.folder / f"import{database}.out"
            job = self.box.spawn([self.box.programs / "ringctl", "import", f"{self.url}/{database}"], output)
            wait_for("the import reads", lambda: re.search(b"cmd=(get|type) ", theirs("CLIENT", "LIST")))
            if ends_well:
                self.assertEqual(theirs("CLIENT", "KILL", "TYPE", "normal"), 2)
            else:
                self.redis.kill()
                self.redis.wait()
                self.box.spawn(self.redis.args, self.box.folder / "redis.log")
            self.assertEqual(job.wait(300), 0 if ends_well else 1, output.read_text())
            self.assertIn("imported 30000 keys" if ends_well else "restarted", output.read_text())


if __name__ == "__main__":
    unittest.main()
