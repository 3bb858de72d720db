# SPDX-License-Identifier: GPL-3.0-or-later
"""Loads on counters and sets, and the plain overwrites that they are compared with."""

import json
import urllib.request

import load
import measures
import servers

COUNTERS = 100_000
SETS = 1000
MEMBERS = [f"member-{number:04}" for number in range(1000)]
WHOLE_SET = json.dumps(MEMBERS, separators=(",", ":"))
OVERWRITE = "/api/v1/kv/{key}?overwrite=true"
CHURNS = 100_000


def on_keys(ring: servers.Ring, tag: str, keys: int, first: str, later: str | None = None) -> measures.Load:
    """Sends the first request for each key. Returns a load that sends the later one, or the same, for random keys."""
    if load.fill(ring.url(), first, tag, keys).errors:
        raise servers.ServerFailed(f"the keys {tag} could not be written")

    def run(_ring: servers.Ring, _round: int, seconds: int) -> load.Sample:
        sample: load.Sample = load.run(ring.url(), later or first, "random", tag, keys, seconds)
        return sample
    return run


def loads(ring: servers.Ring) -> dict[str, measures.Load]:
    """An add repeats a member, so the set keeps its size. It writes a new state like any other add."""
    def request(method: str, target: str, body: str = "") -> str:
        return str(servers.http_request(method, target, ring.http[0], body))

    def adding(members: list[str]) -> str:
        return request("POST", "/api/v1/set/{key}", json.dumps({"add": members}))

    return {"increments": on_keys(ring, "counts", COUNTERS, request("POST", "/api/v1/counter/{key}")),
            "small overwrites": on_keys(ring, "smalls", COUNTERS, request("PUT", OVERWRITE, "12345678")),
            "adds": on_keys(ring, "groups", SETS, adding(MEMBERS), adding([MEMBERS[500]])),
            "large overwrites": on_keys(ring, "larges", SETS, request("PUT", OVERWRITE, WHOLE_SET))}


def sizes_around_churn(ring: servers.Ring) -> tuple[int, int]:
    """The stored bytes of a set of ten: new, and after other members have come and gone."""
    def call(path: str, update: dict[str, list[str]] | None = None) -> bytes:
        with urllib.request.urlopen(ring.url() + path, json.dumps(update).encode() if update else None, timeout=20) as reply:
            return bytes(reply.read())

    def size() -> int:
        return int(next(key["bytes"] for key in json.loads(call("/api/v1/largest"))["by_bytes"] if key["key"] == "churned"))

    call("/api/v1/set/churned?w=3", {"add": MEMBERS[:10]})
    new = size()
    for first in range(0, CHURNS, 10):
        for verb in ("add", "remove"):
            call("/api/v1/set/churned?w=3", {verb: [f"guest-{first + number}" for number in range(10)]})
    return new, size()
