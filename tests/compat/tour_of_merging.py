# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes and commands of counters, sets, maps, indexes and locks, and the verbs that came with them."""

from facts import Facts
from http_probe import Probe
from processes import Node, Sandbox, found, wait_for
from tour_of_redis import send_commands
from tour_of_ringctl import Ringctl

WRITE = "w=1&pw=1&sloppy=false&timeout_ms=30000&trace=true&return=siblings&ttl_s=3600"
REDIS = """HSET h a 1 b 2; HSETNX h a 2; HMSET h c 3; HINCRBY h a 2; HINCRBYFLOAT h b 0.5; HGET h a; HGET h absent; HEXISTS h a
HSTRLEN h a; HLEN h; HGETALL h; HKEYS h; HVALS h; HSCAN h 0 MATCH * COUNT 10; HMGET h a absent; HRANDFIELD h
HRANDFIELD h 2 WITHVALUES; HDEL h c; TYPE h; GET h; SADD h a; EXPIRE h 1000; SADD s a b c d e; SREM s a; SISMEMBER s b
SMISMEMBER s a b; SCARD s; SMEMBERS s; SSCAN s 0; SRANDMEMBER s; SRANDMEMBER s -2; SPOP s; SPOP s 2; SCAN 0 TYPE set COUNT 1000
MULTI; HSET h d 4; HGETALL h; EXEC; DEL h s"""


def updates(ask: Probe) -> None:
    for kind, query, body in (("counter", "&by=-3", None), ("set", "", {"add": ["a", {"base64": "/w=="}], "remove": ["b"]}),
                              ("map", "", {"set": {"a": "x"}, "add": {"n": 1}, "remove": ["b"]})):
        route, key = f"POST /api/v1/{kind}/{{key}}", f"i/{kind}"
        first = ask(f"{route}?{WRITE}&keep_ttl=true{query}", body, {"Idempotency-Key": kind}, key=key).json
        for _ in range(2):
            ask(route, body, {"If-Match": first["context"]}, key=key)
        ask(route, body, key="i/plain")
        ask("GET /api/v1/kv/{key}", key=key)
        raw = ask("GET /api/v1/raw/{key}", key=key)
        ask.facts.add(f"a {kind} reads {raw.body.decode()}")
        ask("PUT /api/v1/kv/{key}?overwrite=true", raw.body, {"Content-Type": raw.headers["Content-Type"]}, key=key)


def verbs(ask: Probe) -> None:
    form = b'--b\r\nContent-Disposition: form-data; name="file"; filename="a"\r\nContent-Type: a/b\r\n\r\nbytes\r\n--b--\r\n'
    ask(f"POST /api/v1/upload/{{key}}?{WRITE}", form, {"Content-Type": "multipart/form-data; boundary=b"}, key="file")
    ask("PUT /api/v1/kv/{key}?overwrite=true&keep_ttl=true", b"other", key="file")
    for request in ("PUT ttl/{key}?ttl_s=3600", "DELETE ttl/{key}", "GET kv/{key}?newest=true", "GET raw/{key}?newest=true",
                    "GET keys?partial=true", "DELETE kv/{key}?overwrite=true", "PUT ttl/{key}?ttl_s=3600"):
        ask(request.replace(" ", " /api/v1/"), key="file")


def ranges(ask: Probe) -> None:
    route = "GET /api/v1/range?prefix=i/"
    ask(route)
    ask("PUT /api/v1/indexes?prefix=i/")
    wait_for("the index is complete", lambda: ask.node.range(b"i/"))
    cursor = ask(f"{route}&limit=1").json["next_cursor"]
    for query in ("cursor={cursor}", "start=i/a&end=i/z&reverse=true&newest=true&r=1&timeout_ms=30000", "keys_only=true",
                  "count_only=true", "limit=many"):
        ask(f"{route}&{query}", cursor=cursor)
    for other in ("indexes", "members", "backup"):
        ask(f"GET /api/v1/{other}")
    ask.metrics()
    ask("DELETE /api/v1/indexes?prefix=i/")


def commands(ctl: Ringctl) -> None:
    ctl("range c/", "without an index")
    ctl.each("counter add c/n -3 --ttl 1h --keep-ttl --id 1 --quorum 1; set add c/s a b; set remove c/s a; set add c/n a; "
             "map set c/m a x b y; map add c/m n 2; map remove c/m a; get c/m; index add c/; index list; range c/ --limit 1; "
             "range c/ --start c/a --end c/z --reverse --keys-only; range c/ --count; keys --prefix c/ --sort; status; "
             "index remove c/; put lock/held alice; lock lock/a true --ttl 60s; lock lock/a false; "
             "lock lock/held true --wait 0; lock ordinary true")


def tour(sandbox: Sandbox, facts: Facts) -> None:
    port = sandbox.free_port()
    node = Node(sandbox, "n1", ["--replicas", 1, "--first-start", "--strict", "lock/", "--redis", f"{sandbox.host}:{port}"])
    found([node])
    node.write(b"i/plain", b"text")
    for part in (updates, verbs, ranges):
        part(Probe(node, facts))
    commands(Ringctl(sandbox, facts, node))
    send_commands(node, port, facts, REDIS)
