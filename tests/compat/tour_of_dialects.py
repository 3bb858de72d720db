# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes of the older systems' HTTP APIs."""

import json

from facts import Facts
from http_probe import Probe
from processes import Node, Sandbox, found, settle, wait_for


def rails(ask: Probe) -> None:
    ask.form("POST /node/write_key", key="1", value="milk", write_quorum="1")
    for route in ("read_key?key=1&read_quorum=1&correlation_id=tour&_=1", "read_key?key=absent", "read_key", "health",
                  "get_all_data", "get_data_for_range?from=0&to=9"):
        ask(f"GET /node/{route}")


def express(ask: Probe, standby: Node) -> None:
    ask("POST /v1/{key}?quorum=1", {"value": "one"}, key="express")
    ask("POST /v1/{key}", {"value": "one"}, key="express")
    clock = ask("GET /v1/{key}?quorum=1", key="express").json["clock"]
    ask("PUT /v1/{key}?quorum=1", {"value": "two", "clock": clock}, key="express")
    for method in ("DELETE", "DELETE", "GET"):
        ask(f"{method} /v1/{{key}}?quorum=1", key="express")
    ask("GET /v1/check")
    ask("GET /v1/ping")
    ask("POST /v1/ring/add", {"node": {"address": standby.http}, "predict": True})


def dropwizard(ask: Probe) -> None:
    for path in ("/storage", "/storage/"):
        version = ask(f"POST {path}", {"key": "a2V5", "minNumReads": 1}).json["value"]["version"]
        for _ in range(2):  # the second write comes too late
            ask(f"PUT {path}", {"key": "a2V5", "value": "Vg==", "fromVersion": version, "minNumWrites": 1})
    ask("GET /storage/{key}?minNumReads=1", key="a2V5")
    for path in ("/storage/", "/ping", "/check_connectivity", "/internal/dump/my", "/internal/dump/all",
                 "/internal/metric-names"):
        ask(f"GET {path}")


def bitacora(ask: Probe) -> None:
    for request in ("POST /rpc?key=k&value=v&ttl=3600", "GET /rpc?key=k", "GET /rpc/cluster?key=k", "DELETE /rpc?key=k",
                    "GET /rpc?key=k"):
        ask(request)


def flask(ask: Probe, node: Node, standby: Node) -> None:
    ask.form("POST /route", key="flask", val="value")
    for path in ("/route?key=flask", "/route_test?key=flask", "/fetch_keys", "/hash_ring"):
        ask(f"GET {path}")
    ask("GET /add_node/{position}/{address}", position=7000, address=standby.http)
    settle([node, standby])
    ask.form("POST /hash_ring", data=json.dumps({"nodes": [{"ip": node.http, "key": 3000}, {"ip": standby.http, "key": 8000}]}))
    settle([node, standby])
    ask("GET /remove_node/{address}", address=standby.http)
    ask("GET /clear_cache")


def tour(sandbox: Sandbox, facts: Facts) -> None:
    options = ["--replicas", "1", "--partitioner", "md5-mod-10000", "--allow-clear-cache"]
    node = Node(sandbox, "n1", [*options, "--token-positions", 3000])
    standby = Node(sandbox, "n2", [*options, "--standby"])
    found([node])
    standby.start([node])
    wait_for("n2 is a standby", lambda: standby.reaches() and
             [each["state"] for each in node.api("members")["members"] if each["reachable"]] == ["READY", "STANDBY"])
    ask = Probe(node, facts)
    rails(ask)
    express(ask, standby)
    dropwizard(ask)
    bitacora(ask)
    flask(ask, node, standby)
