# SPDX-License-Identifier: GPL-3.0-or-later
"""Random commands get the same replies from redis-server and from a cluster. RINGMASTER_SEEDS=N runs more of them."""

import hashlib
import os
import random
import time
import unittest
from itertools import product, zip_longest

from resp import Resp
from usage import Usage, wait_for

SCRIPTS = [
    "return redis.call(unpack(ARGV))",
    "return {redis.pcall(unpack(ARGV)), redis.call('get', KEYS[1])}",
    "redis.call('append', KEYS[1], 1)\nreturn {pcall(redis.call, unpack(ARGV))}",
    "redis.call('set', KEYS[1], 1.5e10) error('late')",
    "return {1.9, -2.9, true, false, 'a', {{}}, {ok='fine'}, redis.error_reply('MY fault'), nil, 7}",
    "return {redis.status_reply('x'), redis.sha1hex(KEYS[1]), string.format('%5.2f', #ARGV), ('a,b'):match('(.-),')}",
    "return {('550e8400-e29b-41d4-a716-446655440000'):match('(%x+)-(%x+)-(%x+)-(%x+)-(%x+)')}",
    "local s = (' a,b:1'):rep(9999) return {#s:match('^%s*(.-)%s*$'), #s:gsub('[^,]+', ''), s:find('%f[%d]%d', -9)}",
    "local t = {} for x, y in ('f(a(b)) aa'):gmatch('(%a)(%b())') do t = {x, y} end return {t, ('xaa'):find('(.)%1')}",
    "return {#('(ab) '):rep(2500):gsub('%b()', ''), ('|a| '):rep(900):match('([|!])(.-)%1')}",
    "return missing", "mine = 1", "return redis.call()", "return redis.call('get', {})",
    "tostring = 1", "redis.call = nil", "string.mine = 1", "rawset(_G, 'a', 1)", "setmetatable(_G, nil)", "table.insert(math, 1)",
    "KEYS[2] = 1 local t = setmetatable({}, {__index = math}) return {#KEYS, t.pi, type(rawget(_G, 'no')), rawget(math, 'pi')}",
    "local t = {} for name in pairs(string) do t[#t + 1] = name end table.sort(t) return {t, next({5}), ('a'):upper()}",
]
# A word in lower case is drawn.
ON_ONE_KEY = """GET k|STRLEN k|TYPE k|GETRANGE k index index|SETRANGE k index value|APPEND k value|GETDEL k|GETSET k value
SET k value|SET k value option|SET k value option option|SETNX k value|SETEX k s value|PSETEX k ms value|GETEX k option|GETEX k
INCR k|DECR k|INCRBY k value|DECRBY k value|INCRBYFLOAT k value|EXPIRE k s|EXPIRE k s when|PEXPIRE k ms when when|PERSIST k
EXPIREAT k at when|PEXPIREAT k atms|TTL k|PTTL k|EXPIRETIME k|PEXPIRETIME k|DEL k k|UNLINK k|EXISTS k k|TOUCH k|MGET k k
MSET k value|PING|PING value|ECHO value|GET|INCR k k""".replace("\n", "|").split("|")
ON_HASHES = """HSET k name value|HSET k name value name value|HSET k name value name|HMSET k name value|HMSET k name value name
HSETNX k name value|HGET k name|HMGET k name name|HGETALL k|HDEL k name|HDEL k name name name|HEXISTS k name|HKEYS k|HVALS k
HLEN k|HSTRLEN k name|HINCRBY k name value|HINCRBY k name index|HINCRBYFLOAT k name value|HRANDFIELD k all
HRANDFIELD k all WITHVALUES|HRANDFIELD k all WHAT|HSCAN k cursor|HSCAN k 0 filter""".replace("\n", "|").split("|")
ON_SETS = """SADD k name|SADD k name name name|SREM k name|SREM k name name name|SMEMBERS k|SISMEMBER k name|SCARD k|SPOP k all
SMISMEMBER k name name|SPOP k -1|SPOP k all 1|SRANDMEMBER k all|SRANDMEMBER k all 1|SSCAN k cursor COUNT 99
SSCAN k 0 COUNT 99 filter""".replace("\n", "|").split("|")
ON_ALL_TYPES = ON_ONE_KEY + 4 * (ON_HASHES + ON_SETS) + 8 * ["DEL k", "DEL k", "EXPIRE k s", "TTL k"]
OTHERS = """DEL k other|UNLINK k other|EXISTS k other|TOUCH k other|MGET k other|MSET k value other value|MSET k value other
KEYS pattern|FLUSHDB|FLUSHALL ASYNC|EXEC|DISCARD|UNWATCH|SELECT 0|SELECT 1|SCRIPT LOAD script|SCRIPT EXISTS sha sha
EVAL script -1|EVALSHA sha 2 k""".replace("\n", "|").split("|")
# These describe the server, or Redis does not have them.
NOT_COMPARED = set("auth client command config dbsize hello info quit scan time ring.get ring.set ring.placement".split())
# A plain Redis is no sentinel, refuses READONLY, and counts its own memory. redis_sentinel_test.py has these commands.
NOT_COMPARED |= set("memory psubscribe punsubscribe readonly readwrite role sentinel subscribe unsubscribe".split())
STEP_S = 1000  # between any two expiries, so that the moment of a command decides nothing


class Commands(random.Random):
    def __init__(self, seed, keys, forms):
        super().__init__(seed)
        self.keys, self.key, self.forms = keys, keys[0], forms
        self.lifetimes = iter(self.sample(range(STEP_S, 50_000 * STEP_S, STEP_S), 5000))

    def time(self, unit, since=0):
        return self.choice([0, -5, "x", 2**63]) if self.random() < 0.2 else (int(since) + next(self.lifetimes)) * unit

    def drawn(self, word):
        if word == "option":
            return self.words(self.choice("NX|XX|GET|KeepTtl|PERSIST|EX s|PX ms|EXAT at|PXAT atms|EX|WHAT".split("|")))
        if word == "filter":
            return self.words(self.choice("MATCH pattern|MATCH|COUNT all|TYPE set".split("|")))
        if times := {"s": (1,), "ms": (1000,), "at": (1, time.time()), "atms": (1000, time.time())}.get(word):
            return [self.time(*times)]
        return [self.choice({
            "k": [self.key], "other": self.keys, "index": [0, 1, 3, 9, -1, -2, -20, "x"], "when": ["NX", "XX", "gt", "LT", "NO"],
            "value": ["", "text", b"\xff\r\n", 0, 1, -7, 42, "01", "+1", " 1", "-0", 1.5, "1e3", "inf", 2**63 - 1, -2**63],
            "name": ["a", "b", "", 7, b"\xff\0"], "cursor": [0, 0, "x"], "all": [0, 99, 99, "x"],  # leaves nothing to chance
            "pattern": ["*", "*[ab]", "?/a", "none"], "script": [*SCRIPTS, "return ("],
            "sha": [hashlib.sha1(script.encode()).hexdigest() for script in [*SCRIPTS, "never sent"]],
        }.get(word, [word]))]

    def words(self, form):
        return [each for word in form.split() for each in self.drawn(word)]

    def on_one_key(self):
        return self.words(self.choice([""] * 6 + ["EVAL script 1 k ", "EVALSHA sha 1 k "]) + self.choice(self.forms))

    def pipeline(self, length):
        """Mostly commands that can share a round, among others that have to wait for them."""
        several = ["MGET other other k", "EXISTS other k k", "DEL other", "MSET k value other value", "PING"]
        commands = []
        while len(commands) < length:
            self.key = self.choice(self.keys)
            kind = self.random()
            if kind < 0.05:
                commands.append(self.words(self.choice(several)))
            else:
                commands.append(self.on_one_key() if kind < 0.1 else self.words(self.choice(self.forms)))
        return commands

    def group(self):
        self.key = self.choice(self.keys)
        kind = self.random()
        if kind < 0.1:
            return [self.words(self.choice(OTHERS))]
        steps = [self.on_one_key() for _ in range(self.randrange(4))]
        if kind < 0.8:
            return steps
        watch = self.choice([[], [["WATCH", self.key]], [["WATCH", self.key], self.on_one_key()]])
        return [*watch, ["MULTI"], *steps, [self.choice(["EXEC"] * 5 + ["DISCARD"])]]


def in_order(command, reply):
    """Sorts the fields or members in a reply."""
    has_pairs = {"HGETALL", "HSCAN", "WITHVALUES"} & set(command)
    has_names = {"HKEYS", "HVALS", "HRANDFIELD", "SMEMBERS", "SPOP", "SRANDMEMBER", "SSCAN"} & set(command)
    if not isinstance(reply, list) or not (has_pairs or has_names):
        return reply
    if all(isinstance(each, bytes) for each in reply):
        return sorted(zip_longest(reply[::2], reply[1::2], fillvalue=b"") if has_pairs else reply)
    return sorted(reply) if command[0] == "HRANDFIELD" else [in_order(command, each) for each in reply]


def replies(server, group):
    answers = [in_order(*pair) for pair in zip(group, server.pipeline(group))]
    if ["MULTI"] in group and isinstance(answers[-1], list):
        answers[-1] = [in_order(*pair) for pair in zip(group[group.index(["MULTI"]) + 1:], answers[-1])]
    return answers


def agree(ours, theirs, slack):
    if isinstance(ours, list) and isinstance(theirs, list):
        return len(ours) == len(theirs) and all(agree(*pair, slack) for pair in zip(ours, theirs))
    if isinstance(ours, int) and isinstance(theirs, int) and theirs > STEP_S / 2:
        return abs(ours - theirs) <= slack
    return ours == theirs


def slack_of(group):
    """The two servers do not run a command at the same moment."""
    return max((dict(TTL=20, EXPIRETIME=20, PTTL=20_000, PEXPIRETIME=20_000).get(word, 0)
                for command in group for word in command), default=0)


class SameReplies(Usage):
    def start_redis(self):
        address = self.box.host, self.box.free_port()
        self.box.spawn(["redis-server", "--bind", address[0], "--port", address[1], "--save", "", "--protected-mode", "no"],
                       self.box.folder / "redis.log")
        wait_for("Redis listens", lambda: Resp(self.box, address))
        return address

    def test_ordinary_and_strict_keys(self):
        nodes = self.cluster("--strict", "s/,redis-db/1/s/")
        address = self.start_redis()
        sent = set()
        for seed, forms in product(range(int(os.environ.get("RINGMASTER_SEEDS", 6))), (ON_ONE_KEY, ON_ALL_TYPES)):
            ours, theirs = Resp(self.box, nodes[seed % 3].redis), Resp(self.box, address)
            commands = Commands(seed, ["o/a", "o/b", "s/a", "s/b"], forms)
            for server in ours, theirs:
                server.pipeline([["SELECT", 1], ["DEL", *commands.keys], ["SELECT", 0]])
                server.pipeline([["HELLO", 2 + seed % 2], ["DEL", *commands.keys], *(["SCRIPT", "LOAD", s] for s in SCRIPTS)])
            with self.subTest(seed=seed):
                for group in (commands.group() for _ in range(700)):
                    sent |= {command[0].lower() for command in group}
                    self.compare(group, ours, theirs, commands.key)
        self.assertEqual({command[0].decode() for command in ours("COMMAND")} - sent, NOT_COMPARED)

    def test_long_pipelines_get_the_same_replies_in_order(self):
        nodes = self.cluster("--strict", "s/")
        address = self.start_redis()
        for seed, forms in product(range(int(os.environ.get("RINGMASTER_SEEDS", 3))), (ON_ONE_KEY, ON_ALL_TYPES)):
            ours, theirs = Resp(self.box, nodes[seed % 3].redis), Resp(self.box, address)
            commands = Commands(seed, ["o/a", "o/b", "o/c", "s/a", "s/b"], forms)
            for server in ours, theirs:
                server.pipeline([["DEL", *commands.keys], *(["SCRIPT", "LOAD", s] for s in SCRIPTS)])
            for _ in range(4):
                sent = commands.pipeline(400)
                for command, got, wanted in zip(sent, replies(ours, sent), replies(theirs, sent)):
                    self.assertTrue(agree(got, wanted, slack_of([command])), f"seed {seed}: {command}: {got}, not {wanted}")

    def test_the_options_of_scan_and_draws_from_one_item(self):
        servers = Resp(self.box, self.cluster("--replicas", 1, size=1)[0].redis), Resp(self.box, self.start_redis())
        options = [f"TYPE {kind}" for kind in "string STRING hash list set zset stream what".split()] + [
            "TYPE", "TYPE hash TYPE string", "MATCH k TYPE hash COUNT 5", "COUNT x", "COUNT 0", "COUNT 5000000000", "MATCH"]
        draws = ["HRANDFIELD k", "HRANDFIELD k -3", "HRANDFIELD k -2 WITHVALUES", "SRANDMEMBER k", "SRANDMEMBER k -3", "SPOP k"]
        for version, write in product((2, 3), ("SET k 1", "HSET k f v", "SADD k a", "DEL k")):
            lines = [f"HELLO {version}", write, *(f"SCAN 0 {each}" for each in options), *draws, "DEL k"]
            self.assertEqual(*(server.pipeline([line.split() for line in lines])[1:] for server in servers))

    def compare(self, group, ours, theirs, key):
        before = theirs("GET", key)
        wanted = replies(theirs, group)
        if group and group[0][0] == "KEYS":  # A listing may lag.
            return wait_for(f"{group} gives {wanted}", lambda: sorted(ours(*group[0])) == sorted(wanted[0]))
        got = replies(ours, group)
        if group and group[0][0] == "WATCH" and before is None and wanted[-1] in (None, "*-1") and got[-1] != wanted[-1]:
            # WATCH misses a value that comes and goes, which takes a script here.
            self.assertEqual((group[1][0][:4], theirs("GET", key)), ("EVAL", None))
            wanted[2:] = replies(theirs, group[2:])
        if group and group[0][0] == "WATCH" and "SADD" in group[1] and got[-1] in (None, "*-1") and got[-1] != wanted[-1]:
            got[2:] = replies(ours, group[2:])  # Adding a member again is a change.
        self.assertTrue(agree(got, wanted, slack_of(group)), f"\nvalue  {before}\nsent   {group}\nours   {got}\ntheirs {wanted}")


if __name__ == "__main__":
    unittest.main()
