# SPDX-License-Identifier: GPL-3.0-or-later
"""The Redis commands: those that COMMAND lists, and the types of their replies in both versions of the protocol."""

import hashlib
import socket
import time
from typing import BinaryIO

from facts import Facts
from processes import Json, Node, Sandbox, found

# In this order, each command finds the keys that it needs.
COMMANDS = """PING; PING text; ECHO text; SELECT 0; AUTH secret; INFO; INFO server; DBSIZE; COMMAND; COMMAND COUNT
COMMAND INFO get; CONFIG GET databases; CLIENT SETNAME name; CLIENT GETNAME; CLIENT ID; CLIENT SETINFO lib-name x
SET a 1; SET a 1 NX; SET a 2 XX; SET a 3 GET; SET a 4 EX 1000; SET a 5 PX 1000000; SET a 6 KEEPTTL; SETEX b 1000 1
PSETEX b 1000000 2; TTL a; PTTL a; GET a; GET absent; STRLEN a; EXISTS a b; MSET a 1 b 2; MGET a absent; SCAN 0 MATCH * COUNT 1000
RING.SET siblings 1; RING.SET siblings 2; RING.GET siblings; RING.PLACEMENT a; GET siblings; CLIENT SIBLINGS NEWEST
GET siblings; RING.SET siblings 3 CONTEXT {context}; DEL a b siblings
SETNX c 1; GETSET c 2; INCR c; DECR c; INCRBY c 2; DECRBY c 2; INCRBYFLOAT c 0.5; APPEND c x; INCR c; SETRANGE c 0 y
GETRANGE c 0 1; TYPE c; TOUCH c; GETEX c EX 1000; GETEX c PERSIST; EXPIRE c 1000; EXPIRE c 2000 GT; PEXPIRE c 1000000
EXPIREAT c {soon}; PEXPIREAT c {soon}000; EXPIRETIME c; PEXPIRETIME c; PERSIST c; SET c 1 EXAT {soon}; SET c 1 PXAT {soon}000
KEYS *; TIME; WATCH c; UNWATCH; MULTI; SET c 2; DISCARD; WATCH c; MULTI; INCRBY c 3; GET c; EXEC; MULTI; SET c 3; SET d 3; EXEC
EVAL return(redis.call('GET',KEYS[1])..ARGV[1]) 1 c x; SCRIPT LOAD return(1); SCRIPT EXISTS {script}; EVALSHA {script} 0
SCRIPT FLUSH; EVALSHA {script} 1 c; GETDEL c; UNLINK c; FLUSHDB; FLUSHALL; QUIT"""
SENTINEL_AND_TOOLS = """ROLE; READONLY; READWRITE; SET m 1; MEMORY USAGE m; MEMORY USAGE absent SAMPLES 0; SENTINEL MASTERS
SENTINEL MASTER ringmaster; SENTINEL GET-MASTER-ADDR-BY-NAME ringmaster; SENTINEL SENTINELS ringmaster
SENTINEL REPLICAS ringmaster; SENTINEL SLAVES ringmaster"""
SCRIPT = hashlib.sha1(b"return(1)").hexdigest()
TYPES = {b"+": "status", b"-": "error", b":": "integer", b"$": "string", b"=": "string", b"*": "array", b"~": "set", b"%": "map",
         b"_": "null", b"#": "boolean", b",": "double"}


def read_reply(link: BinaryIO) -> tuple[str, Json]:
    """Returns the reply's type, with those of its elements, and its value."""
    line = link.readline().rstrip(b"\r\n")
    kind, text = TYPES[line[:1]], line[1:].decode()
    if text == "-1" and kind in ("string", "array"):
        return "null", None
    if kind == "string":
        return kind, link.read(int(text) + 2)[:-2].decode()
    if kind in ("array", "set", "map"):
        elements = [read_reply(link) for _ in range(int(text) * (2 if kind == "map" else 1))]
        return kind, elements
    return (f"error {text.split()[0]}" if kind == "error" else kind), text


def add_reply(facts: Facts, subject: str, reply: tuple[str, Json]) -> None:
    facts.add(f"{subject} {reply[0]}")
    for element in reply[1] if isinstance(reply[1], list) else []:
        add_reply(facts, f"{subject} {reply[0]} of", element)


def send_commands(node: Node, port: int, facts: Facts, commands: str) -> None:
    for version in (2, 3):
        with socket.create_connection((node.sandbox.host, port), timeout=60) as link, link.makefile("rb") as replies:
            for command in [f"HELLO {version}", *commands.replace("\n", "; ").split("; ")]:
                words = command.format(context=node.read(b"siblings")["context"], script=SCRIPT,
                                       soon=int(time.time()) + 1000).encode().split()
                link.sendall(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words))
                reply = read_reply(replies)
                add_reply(facts, f"RESP{version} {command}:", reply)
                if command == "COMMAND":
                    facts.update(f"command {entry[0][1]} is listed" for _, entry in reply[1])
                if command == "INFO":
                    facts.update(f"INFO has {line.partition(':')[0]}" for line in reply[1].splitlines() if ":" in line)
                if command.startswith(("HELLO", "RING.GET", "RING.PLACEMENT")):
                    facts.update(f"RESP{version} {command}: {name[1]} {value[0]}"
                                 for name, value in zip(reply[1][::2], reply[1][1::2]))


def tour(sandbox: Sandbox, facts: Facts) -> None:
    port = sandbox.free_port()
    node = Node(sandbox, "n1", ["--replicas", 1, "--redis", f"{sandbox.host}:{port}"])
    found([node])
    send_commands(node, port, facts, COMMANDS)
    send_commands(node, port, facts, SENTINEL_AND_TOOLS)
