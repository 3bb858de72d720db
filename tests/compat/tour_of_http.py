# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes of the native API with their parameters, statuses and JSON fields; the events; the metrics."""

from facts import Facts
from http_probe import Probe
from processes import Node, Sandbox, found, settle, wait_for

OPTIONS = ["--enable-fault-injection", "--change-log", "1M", "--history", 4, "--tokens", 8]
QUORUMS = "sloppy=true&timeout_ms=30000"
BINARY = "%FE"


def keys(ask: Probe) -> None:
    write = f"/api/v1/kv/{{key}}?w=3&pw=3&{QUORUMS}&trace=true&return=siblings"
    for key, value in (("a", b"text"), (BINARY, b"\xfe")):
        first = ask(f"PUT {write}", value, {"Idempotency-Key": "1", "X-Correlation-Id": "tour"}, key=key).json
        ask(f"PUT {write}", value, {"X-Ring-Context": first["context"]}, key=key)
        ask(f"PUT {write}&ttl_s=3600", value, key=key)
        ask(f"DELETE {write}", None, {"X-Ring-Context": ""}, key=key)
        ask(f"PUT {write}", value, {"If-None-Match": "*"}, key=key)
        ask(f"GET /api/v1/kv/{{key}}?r=3&pr=3&{QUORUMS}&trace=true", key=key)
        for route in ("placement", "history", "reaping"):
            ask(f"GET /api/v1/{route}/{{key}}", key=key)
        ask("GET /api/v1/traces/{id}", id=first["quorum"]["trace"])
    ask("PUT /api/v1/kv/{key}", b"other", {"Idempotency-Key": "1"}, key="a")
    for method in ("GET", "HEAD", "OPTIONS", "POST"):
        ask(f"{method} /api/v1/kv/{{key}}", key="absent")
    ask("GET /api/v1/kv/{key}?unknown=1", key="a")
    ask("GET /api/v1/kv/{key}", key="%FFringmaster/users")
    context = ask(f"PUT {write}&ttl_s=3600", b"text", key="deleted").json["context"]
    ask(f"DELETE {write}", None, {"If-Match": context}, key="deleted")
    for key in ("deleted", *(f"deleted {number}" for number in range(12))):  # one of these is led by this node
        ask(f"DELETE {write}", key=key)
        ask("GET /api/v1/reaping/{key}", key=key)
        ask("GET /api/v1/history/{key}", key=key)
    ask(f"POST /api/v1/batch?r=2&pr=1&w=2&pw=1&{QUORUMS}&return=siblings", {"entries": [
        {"op": "put", "key": "b", "value": "1", "ttl_s": 3600, "idempotency_key": "2", "context": ""},
        {"op": "put", "key_base64": "/Q==", "value_base64": "/w==", "if_none_match": "*"},
        {"op": "get", "key": "a"}, {"op": "get", "key": "absent"}, {"op": "delete", "key": "c", "if_match": "*"}]})


def raw_values(ask: Probe) -> None:
    ask("PUT /api/v1/kv/{key}?w=3", b"\x89PNG", {"Content-Type": "image/png"}, key="logo")
    tag = ask(f"GET /api/v1/raw/{{key}}?r=3&pr=3&{QUORUMS}&stale=false", key="logo").headers["ETag"]
    ask("GET /api/v1/raw/{key}", None, {"If-None-Match": tag}, key="logo")
    for key in ("a", "absent"):
        ask("GET /api/v1/raw/{key}", key=key)


def bulk(ask: Probe) -> None:
    entry = b"\x04bulk" + b"\x01v" + b"\x00" + b"\x00"  # key, value, no context, no TTL
    for step, route in enumerate(("contexts?r=3&pr=3", "values?w=3&pw=3", "contexts?r=3&pr=3")):
        body = ask(f"POST /api/v1/bulk/{route}&{QUORUMS}", b"\x01\x00\x01" + entry,
                   {"Content-Type": "application/octet-stream"}).body
        count, outcome = body[2 + body[1]:][:2]  # after the format and the stamp
        ask.facts.add(f"bulk request {step}: format {body[0]}, {count} result, outcome {outcome}")


def description(ask: Probe) -> None:
    """Generated clients take their names from the description."""
    described = ask.node.call("GET", "/openapi.json").json
    ask.facts.update(f"GET /openapi.json names {method.upper()} {path} {operation['operationId']}"
                     for path, operations in described["paths"].items() for method, operation in operations.items())
    ask.facts.update(f"GET /openapi.json has the schema {name}" for name in described["components"]["schemas"])


def listings(ask: Probe) -> None:
    for route in ("keys", "conflicts"):
        cursor = ask(f"GET /api/v1/{route}?limit=1").json["next_cursor"]
        ask(f"GET /api/v1/{route}?cursor={{cursor}}", cursor=cursor)
    for route in ("keys?prefix=a", "keys", "conflicts", "tombstones?cursor=", "largest?cursor=", "density?parts=4", "hot",
                  "tree?peer=n2&first=0&last=65535&slot=1", "copies?peer=n2&first=0&last=65535&cursor=",
                  "changes?since=oldest&prefix=&limit=1000&wait_ms=0&stream=0", "changes?since=0000000000000001-1",
                  "traces?limit=100", "traces?since_us=0&limit=1000", "log?cursor=", "ring", "members", "stats", "hints",
                  "cluster/progress", "cluster/versions", "cluster/whatif?lose=n2", "whoami"):
        ask(f"GET /api/v1/{route}")
    for request in ("GET /health", "GET /", "POST /api/v1/repair?slot=1", "POST /api/v1/scrub"):
        ask(request)
    wait_for("the scrub has ended", lambda: ask("GET /api/v1/stats").json["integrity"]["scrub"]["passes"])
    ask("GET /health", headers={"Accept": "text/plain"})
    ask("GET /", headers={"Accept": "text/html"})
    for request in ("GET /health?filled=true", "GET /api/v1/keys?first=0&last=65535", "GET /api/v1/store"):
        ask(request)
    ask("GET /api/v1/placement/{key}?preview=8", key="a")


def access(ask: Probe) -> None:
    user, grant = "/api/v1/users/{name}", {"prefix": "cart", "role": "reader"}
    ask(f"PUT {user}", {"role": "none", "password": "long enough", "exists": False}, name="shop")
    ask(f"PUT {user}", {"exists": False}, name="shop")
    ask(f"PUT {user}/grants", {"grants": [grant]}, name="shop")
    ask(f"PUT {user}/grants/{{prefix}}", {"role": "writer"}, name="shop", prefix="order")
    ask(f"DELETE {user}/grants/{{prefix}}", name="shop", prefix="order")
    ask("GET /api/v1/users")
    token = ask("POST /api/v1/tokens", {"user": "shop", "ttl_s": 3600, "label": "tour"}).json
    ask("GET /api/v1/tokens")
    for secret in (token["token"], "rmt_wrong"):
        for route in ("whoami", "users"):
            ask(f"GET /api/v1/{route}", headers={"Authorization": f"Bearer {secret}"})
    ask("PUT /api/v1/whoami", {"present_password": "long enough", "password": "even longer"},
        {"Authorization": f"Bearer {token['token']}"})
    ask("DELETE /api/v1/tokens/{id}", id=token["id"])
    ask(f"DELETE {user}", name="shop")


def backup(ask: Probe) -> None:
    stamp = ask("GET /api/v1/backup").json["stamp"]
    segment = ask("GET /api/v1/placement/{key}", key="a").json["slot"] // 256
    where = {"stamp": stamp, "segment": segment}
    ask("GET /api/v1/backup/hashes?stamp={stamp}&segment={segment}", None, None, **where)
    page = ask(f"GET /api/v1/backup/sets?stamp={{stamp}}&segment={{segment}}&holding=owned&choice={'1' * 256}&cursor=",
               None, None, **where).body
    records = page[1:]  # after the empty cursor
    ask("POST /api/v1/restore?mode=merge&foreign=false&upload=tour&offset=0&more=true", records[:2])
    ask("POST /api/v1/restore?mode=merge&foreign=false&upload=tour&offset=2", records[2:])


def faults(ask: Probe, nodes: list[Node]) -> None:
    ask("POST /api/v1/faults", {"links": [{"peer": "n2", "delay_ms": 1, "loss": 0, "cut": "none", "udp_cut": "none"}],
                                "disk": {"slow_ms": 1, "full": True}, "clock_jump_ms": 1, "pause_ms": 1})
    ask("GET /api/v1/faults")
    ask("PUT /api/v1/kv/{key}?w=3&pw=3", b"text", key="full")
    ask("GET /health")
    ask("POST /api/v1/faults", {"clear": True})
    settle(nodes)


def absent_member(ask: Probe, nodes: list[Node]) -> None:
    ask.events("", nodes[2].stop, "members")
    settle(nodes[:2])
    for method, query in (("PUT", "w=3&pw=3"), ("DELETE", "w=3&pw=3"), ("GET", "r=3&pr=3")):
        ask(f"{method} /api/v1/kv/{{key}}?{query}&trace=true", None, {"X-Ring-Context": ""}, key="a")
    ask("POST /api/v1/batch?r=3&pr=3", {"entries": [{"op": "get", "key": "a"}]})
    for number in range(12):
        ask("PUT /api/v1/kv/{key}?trace=true", b"text", key=f"hinted {number}")
        for route in ("reaping", "placement"):
            ask(f"GET /api/v1/{route}/{{key}}", key=f"hinted {number}")
    for route in ("hints", "stats", "members", "cluster/versions", "cluster/whatif", "traces?since_us=0&limit=1000"):
        ask(f"GET /api/v1/{route}")
    ask("POST /api/v1/cluster/plan", {"changes": [{"kind": "replace", "node": "n9", "replaces": "n3"}]})
    ask("POST /api/v1/cluster/plan", {"changes": [{"kind": "remove", "node": "n3"}]})
    ask.metrics()
    ask.events("", lambda: nodes[2].start(nodes), "hints")
    settle(nodes)


def changes_of_the_ring(ask: Probe, nodes: list[Node], standby: Node) -> None:
    ask("POST /api/v1/cluster/plan", {"changes": [
        {"kind": "join", "node": "n8", "tokens": 4, "zone": "a", "capacity": 2}, {"kind": "join", "node": "n9", "slots": [100]},
        {"kind": "leave", "node": "n1"}, {"kind": "move", "node": "n2", "positions": [7]}]})
    ask("POST /api/v1/cluster/plan", {"changes": [{"kind": "settings", "replicas": 2, "read_quorum": 2, "write_quorum": 2}]})
    ask("POST /api/v1/cluster/plan", {"changes": [{"kind": "rebalance"}]})
    ask("POST /api/v1/cluster/leave")
    ask("POST /api/v1/cluster/cancel")
    ask_standby = Probe(standby, ask.facts)
    standby.start(nodes)
    wait_for("n4 knows the cluster", lambda: standby.reaches() == {node.name for node in nodes})
    ask_standby("GET /health")

    # A member that does not answer keeps the join from ending.
    nodes[2].api("faults", "POST", {"links": [{"peer": "n4", "cut": "both"}]})
    ask_standby("POST /api/v1/cluster/join", {"slots": [100]})
    ask_standby("GET /api/v1/cluster/progress")
    ask_standby("GET /api/v1/members")
    wait_for("the join is cancelled", lambda: ask_standby("POST /api/v1/cluster/cancel").status == 200)
    nodes[2].api("faults", "POST", {"clear": True})
    settle(nodes)

    def carry_out(probe: Probe, act: str, body: object, members: list[Node]) -> None:
        wait_for(f"{act} is accepted", lambda: probe(f"POST /api/v1/cluster/{act}", body).status == 200)
        probe("GET /api/v1/cluster/progress")
        settle(members)

    ask.events("", lambda: carry_out(ask_standby, "join", {"slots": [100]}, [*nodes, standby]), "ring")
    carry_out(ask_standby, "move", {"slots": [200]}, [*nodes, standby])
    carry_out(ask, "settings", {"replicas": 2, "read_quorum": 2, "write_quorum": 2, "force": True}, [*nodes, standby])
    carry_out(ask_standby, "leave", {"force": True}, nodes)
    nodes[2].stop()
    settle(nodes[:2])
    carry_out(ask, "remove", {"node": "n3", "accept": True, "force": True}, nodes[:2])
    ask("GET /api/v1/members")
    ask("POST /api/v1/cluster/remove", {"node": "n3", "lost": True})


def tour(sandbox: Sandbox, facts: Facts) -> None:
    sandbox.use_tls()
    nodes = [Node(sandbox, name, OPTIONS) for name in ("n1", "n2", "n3")]
    found(nodes)
    ask = Probe(nodes[0], facts)
    ask.events("?changes=1&since=oldest&prefix=&limit=1000", lambda: keys(ask), "hello", "request", "stats", "changes")
    ask.events("?changes=1&since=oldest&prefix=a", lambda: None, "changes")
    # The first stream shows binary keys and counted requests only if its statistics come late.
    ask.events(f"?changes=1&since=oldest&prefix={BINARY}", lambda: ask("GET /api/v1/kv/{key}?trace=true", key=BINARY),
               "request", "stats", "changes")
    listings(ask)
    raw_values(ask)
    bulk(ask)
    description(ask)
    access(ask)
    backup(ask)
    ask("POST /api/v1/cluster/finalize")
    faults(ask, nodes)
    absent_member(ask, nodes)
    changes_of_the_ring(ask, nodes, Node(sandbox, "n4", [*OPTIONS, "--standby"]))
    ask.metrics()
    ask("POST /api/v1/restart")
