#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses every command of a node's Redis port with Debian's python3-redis, as a program would.

    redis_client.py 127.0.0.1:6379

Prints "ok", or fails with the call that answered something else.
"""

import sys

import redis


def expect(what, found, wanted):
    if found != wanted:
        sys.exit(f"{what}: {found!r} instead of {wanted!r}")


def main(address):
    host, port = address.rsplit(":", 1)
    client = redis.Redis(host, int(port), client_name="test")
    expect("PING", client.ping(), True)
    expect("ECHO", client.echo("a b"), b"a b")
    expect("SET", client.set("k", b"\x00\xff"), True)
    expect("GET", client.get("k"), b"\x00\xff")
    expect("GET of nothing", client.get("none"), None)
    expect("SET NX", client.set("k", "x", nx=True), None)
    expect("SET GET", client.set("k", "new", get=True), b"\x00\xff")
    expect("STRLEN", client.strlen("k"), 3)
    expect("MSET", client.mset({"a": "1", "b": "2"}), True)
    expect("MGET", client.mget("a", "none", "b"), [b"1", None, b"2"])
    expect("EXISTS", client.exists("a", "b", "none"), 2)
    expect("SCAN", sorted(client.scan_iter()), [b"a", b"b", b"k"])
    expect("SCAN MATCH", sorted(client.scan_iter(match="[ab]")), [b"a", b"b"])
    expect("DEL", client.delete("a", "none"), 1)
    expect("CLIENT GETNAME", client.client_getname(), "test")
    expect("CLIENT ID", client.client_id() > 0, True)
    expect("INFO", client.info()["role"], "master")
    expect("COMMAND", "ring.get" in client.command(), True)
    expect("CONFIG GET", client.config_get("appendonly"), {"appendonly": "yes"})
    expect("DBSIZE", isinstance(client.dbsize(), int), True)
    expect("SELECT", client.execute_command("SELECT", "0"), True)
    expect("HELLO", client.execute_command("HELLO", "2")[1], b"ringmaster")
    expect("RING.PLACEMENT", client.execute_command("RING.PLACEMENT", "k")[0], b"slot")

    try:
        client.execute_command("AUTH", "secret")
        sys.exit("AUTH accepted a password")
    except redis.ResponseError as error:
        expect("AUTH", str(error), "this port has no passwords: connect without AUTH")

    client.execute_command("RING.SET", "k", "other")
    try:
        client.get("k")
        sys.exit("GET answered a key with two versions")
    except redis.ResponseError as error:
        expect("a conflict", str(error), "CONFLICT 2 versions; use RING.GET")
    context = client.execute_command("RING.GET", "k")[1]
    client.execute_command("RING.SET", "k", "merged", "CONTEXT", context)
    expect("the merge", client.get("k"), b"merged")

    pipeline = client.pipeline(transaction=False)
    for i in range(1000):
        pipeline.set(f"p{i}", i)
    expect("a pipeline", pipeline.execute(), [True] * 1000)
    expect("QUIT", client.execute_command("QUIT"), True)
    print("ok")


main(sys.argv[1])
