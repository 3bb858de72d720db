# SPDX-License-Identifier: GPL-3.0-or-later
"""The data commands of the Redis port, each beside the same command on SyncedRedis, which waits for a replica after a write."""

import contextlib
import dataclasses
import hashlib
import itertools
import re
from collections.abc import Iterator
from typing import Any

import clients
import servers
import stopwatch
from parts import Run
from stopwatch import SIZES, SMALL, Line, Operation, Step
from synced_redis import SyncedRedis

MANUAL = servers.BUILD.parent / "resources/manual/clients/redis.md"
WITHOUT_DATA = {"AUTH", "CLIENT", "COMMAND", "CONFIG", "ECHO", "HELLO", "INFO", "PING", "PSUBSCRIBE", "PUNSUBSCRIBE", "QUIT",
                "READONLY", "READWRITE", "ROLE", "SCRIPT", "SELECT", "SENTINEL", "SUBSCRIBE", "TIME", "UNSUBSCRIBE"}
ITEMS = 100
SCRIPT = "return redis.call('SET', KEYS[1], ARGV[1])"
OK = b"OK"
VALUE, SIZE = "one of the values", "the size of a value"

# In a command, $key is the key, $value another value each time, and the other words with $ stand for these.
WORDS: dict[str, list[str]] = {
    "$fields": [word for number in range(ITEMS) for word in (f"f{number}", "12345")],
    "$members": [f"m{number}" for number in range(ITEMS)],
    "$all": [word for number in range(1000) for word in (f"all:{number}", servers.VALUE)],
    "$script": [SCRIPT], "$sha": [hashlib.sha1(SCRIPT.encode()).hexdigest()]}
SETUPS = {"no key": "", "a string": "SET $key $value", "a string with a TTL": "SET $key $value EX 3600",
          "a number": "SET $key 1", "a hash of 100": "HSET $key $fields", "a field": "HSET $key f1 $value",
          "a set of 100": "SADD $key $members", "1 000 keys": "MSET $all",
          "three strings": "MSET $key $value $key2 $value $key3 $value"}
ABSENT, STRING, EXPIRING, NUMBER, HASH, FIELD, SET, ALL, STRINGS = SETUPS


@dataclasses.dataclass
class Verb:
    text: str  # Semicolons separate the commands of one round trip.
    setup: str
    reply: Any  # to the last command: itself, its type, VALUE, SIZE, or a range for a number or the length of an array
    writes: bool = False
    is_once: bool = False
    on_redis: "Verb | None" = None  # for a command that Redis lacks

    def has_sizes(self) -> bool:
        return "$value" in self.text + SETUPS[self.setup]


def write(text: str, setup: str, reply: Any) -> Verb:
    return Verb(text, setup, reply, writes=True)


def once(text: str, setup: str, reply: Any) -> Verb:
    return Verb(text, setup, reply, writes=True, is_once=True)


def exactly(length: int) -> range:
    return range(length, length + 1)


POSITIVE = range(1, 2**63)
FAR_S = 2_000_000_000
GET, OVERWRITE = Verb("GET $key", STRING, VALUE), write("SET $key $value", STRING, OK)

# The commands on all keys come first, while the servers have no others.
VERBS = [
    once("FLUSHALL", ALL, OK), once("FLUSHDB", ALL, OK), Verb("DBSIZE", ALL, 1000), Verb("KEYS all:*", ALL, exactly(1000)),
    Verb("SCAN 0 COUNT 1000", ALL, exactly(2)),
    GET, Verb("STRLEN $key", STRING, SIZE), Verb("GETRANGE $key 0 9", STRING, bytes), Verb("EXISTS $key", STRING, 1),
    Verb("MGET $key $key2 $key3", STRINGS, [VALUE] * 3), Verb("TOUCH $key", STRING, 1), Verb("TYPE $key", STRING, b"string"),
    Verb("MEMORY USAGE $key", STRING, POSITIVE),
    *(Verb(f"{name} $key", EXPIRING, POSITIVE) for name in ("TTL", "PTTL", "EXPIRETIME", "PEXPIRETIME")),
    once("SET $key $value", ABSENT, OK), OVERWRITE, once("SET $key $value NX", ABSENT, OK),
    write("SET $key $value XX", STRING, OK), write("SET $key $value GET", STRING, VALUE),
    write("SET $key $value KEEPTTL", EXPIRING, OK), once("SETNX $key $value", ABSENT, 1),
    write("SETEX $key 3600 $value", STRING, OK), write("PSETEX $key 3600000 $value", STRING, OK),
    write("MSET $key $value $key2 $value $key3 $value", STRINGS, OK), write("GETSET $key $value", STRING, VALUE),
    once("GETDEL $key", STRING, VALUE), write("GETEX $key EX 7200", EXPIRING, VALUE),
    write("APPEND $key x", STRING, POSITIVE), write("SETRANGE $key 5 $number", STRING, SIZE),
    once("DEL $key", STRING, 1), once("UNLINK $key", STRING, 1),
    write("EXPIRE $key 7200", EXPIRING, 1), write("PEXPIRE $key 7200000", EXPIRING, 1), once("PERSIST $key", EXPIRING, 1),
    write("EXPIREAT $key $time", EXPIRING, 1), write("PEXPIREAT $key $time_ms", EXPIRING, 1),
    write("INCR $key", NUMBER, int), write("DECR $key", NUMBER, int), write("INCRBY $key 5", NUMBER, int),
    write("DECRBY $key 5", NUMBER, int), write("INCRBYFLOAT $key 0.5", NUMBER, bytes),
    Verb("HGET $key f1", HASH, b"12345"), Verb("HGET $key f1", FIELD, VALUE), Verb("HMGET $key f1 f2", HASH, [b"12345"] * 2),
    Verb("HEXISTS $key f1", HASH, 1), Verb("HSTRLEN $key f1", HASH, 5), Verb("HLEN $key", HASH, ITEMS),
    Verb("HGETALL $key", HASH, exactly(2 * ITEMS)), Verb("HKEYS $key", HASH, exactly(ITEMS)),
    Verb("HVALS $key", HASH, exactly(ITEMS)), Verb("HSCAN $key 0 COUNT 1000", HASH, [b"0", exactly(2 * ITEMS)]),
    Verb("HRANDFIELD $key", HASH, bytes),
    write("HSET $key f1 $number", HASH, 0), write("HSET $key f1 $value", FIELD, 0), write("HMSET $key f1 $number f2 2", HASH, OK),
    once("HSETNX $key new 1", HASH, 1), once("HDEL $key f1", HASH, 1), write("HINCRBY $key f1 1", HASH, POSITIVE),
    write("HINCRBYFLOAT $key f1 0.5", HASH, bytes),
    Verb("SISMEMBER $key m1", SET, 1), Verb("SMISMEMBER $key m1 other", SET, [1, 0]), Verb("SCARD $key", SET, ITEMS),
    Verb("SMEMBERS $key", SET, exactly(ITEMS)), Verb("SSCAN $key 0 COUNT 1000", SET, [b"0", exactly(ITEMS)]),
    Verb("SRANDMEMBER $key", SET, bytes),
    once("SADD $key new", SET, 1), once("SREM $key m1", SET, 1), once("SPOP $key", SET, bytes),
    write("MULTI; INCR $key; EXPIRE $key 3600; EXEC", NUMBER, [int, 1]),
    write("WATCH $key; MULTI; SET $key $value; EXEC", STRING, [OK]), Verb("WATCH $key; UNWATCH", STRING, OK),
    Verb("MULTI; INCR $key; DISCARD", NUMBER, OK),
    write("EVAL $script 1 $key $value", STRING, OK), write("EVALSHA $sha 1 $key $number", NUMBER, OK),
    Verb("RING.GET $key", STRING, list, on_redis=GET), Verb("RING.PLACEMENT $key", STRING, list, on_redis=GET),
    Verb("RING.SET $key $value", ABSENT, list, writes=True, is_once=True, on_redis=once("SET $key $value", ABSENT, OK))]


def untimed() -> list[str]:
    """The data commands in the manual's table that VERBS lacks."""
    table = MANUAL.read_text(encoding="utf-8").partition("\n## Commands\n")[2].partition("\n## ")[0]
    first_cells = " ".join(re.findall(r"^\| (.*?) \|", table, re.MULTILINE))
    documented = set(re.findall(r"(?:^| )`([A-Z][A-Z.]+)", first_cells))
    if not documented:
        raise servers.ServerFailed(f"{MANUAL} has no table of commands")
    return sorted(documented - WITHOUT_DATA - {command.split()[0] for verb in VERBS for command in verb.text.split(";")})


def matches(reply: Any, expected: Any, size: int) -> bool:
    if isinstance(expected, type):
        return isinstance(reply, expected)
    if isinstance(expected, range):
        return isinstance(reply, (int, list)) and (len(reply) if isinstance(reply, list) else reply) in expected
    if isinstance(expected, list):
        return (isinstance(reply, list) and len(reply) == len(expected)
                and all(matches(*pair, size) for pair in zip(reply, expected)))
    return reply in stopwatch.values(size) if expected == VALUE else bool(reply == (size if expected == SIZE else expected))


def operation(server: Any, client: clients.RedisClient, verb: Verb, size: int) -> Operation:
    def prepare(key: str) -> Step:
        def commands(text: str) -> list[clients.Command]:
            number = next(numbers)
            words: dict[str, clients.Command] = {
                "$key": [key], "$key2": [f"{key}b"], "$key3": [f"{key}c"], "$value": [values[number % len(values)]],
                "$number": [number], "$time": [FAR_S + number], "$time_ms": [1000 * FAR_S + number], **WORDS}
            return [[each for word in command.split() for each in words.get(word, [word])] for command in text.split(";")]

        numbers = itertools.count()
        if SETUPS[verb.setup]:
            client.pipeline([*commands(SETUPS[verb.setup]), *wait])
        last = wait if verb.writes else []
        return Step(lambda: client.pipeline([*commands(verb.text), *last]),
                    lambda replies: matches(replies[-1 - len(last)], verb.reply, size))

    values = stopwatch.values(size)
    wait: list[clients.Command] = [("WAIT", 1, 0)] if isinstance(server, SyncedRedis) else []
    client.call("SCRIPT", "LOAD", SCRIPT)
    return Operation(server, prepare, verb.is_once)


def lines(run: Run, stack: contextlib.ExitStack) -> Iterator[Line]:
    """Each verb has new connections, because an error leaves replies unread."""
    if missing := untimed():
        yield Line(["documented commands of the Redis port that are not timed", " ".join(missing)])
    ring, redis = run.ring(stack), run.serve(stack, SyncedRedis)
    for size, size_name in SIZES.items():
        for verb in (verb for verb in VERBS if size == SMALL or verb.has_sizes()):
            title = f"`{verb.text.replace('$', '')}` on {verb.setup}{f', {size_name}' if verb.has_sizes() else ''} ÷ Redis's"
            if verb.on_redis:
                title += f" `{verb.on_redis.text.split()[0]}`"
            with contextlib.ExitStack() as links:
                yield stopwatch.compare(run, title, operation(ring, clients.connect(links, ring), verb, size),
                                        operation(redis, links.enter_context(redis.connect()), verb.on_redis or verb, size))
