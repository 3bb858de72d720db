# SPDX-License-Identifier: GPL-3.0-or-later
"""The routes of the HTTP API for keys, each beside a raw GET or a plain PUT, or beside itself on small values."""

import dataclasses
import http.client
import itertools
import json
from collections.abc import Callable, Iterator, Mapping
from typing import Any

import clients
import servers
import stopwatch
from parts import Run
from stopwatch import SIZES, SMALL, Line, Operation, Step

STRICT = "strict/"
LISTED, LISTED_KEYS, PAGE = "listed/", 60, 10
MEMBERS = [f"m{number}" for number in range(100)]
BOUNDARY = "----boundary.of.the.form"
Answer = tuple[int, bytes]


class Link:
    """One connection to the first node, for values of one size."""

    def __init__(self, ring: servers.Ring, size: int) -> None:
        self.ring, self.size, self.values = ring, size, stopwatch.values(size)
        self.connection = http.client.HTTPConnection(servers.LOOPBACK, ring.http[0], timeout=clients.TIMEOUT_S)

    def ask(self, method: str, path: str, body: bytes | None = None, headers: Mapping[str, str] = {}) -> Answer:
        self.connection.request(method, f"/api/v1/{path}", body, dict(headers))
        reply = self.connection.getresponse()
        return reply.status, reply.read()

    def write(self, method: str, path: str, body: bytes) -> str:
        """Prepares a key on all replicas, and returns its context."""
        status, answer = self.ask(method, f"{path}{'&' if '?' in path else '?'}w=3", body)
        clients.expect(status == 200, f"{method} {path}")
        return str(json.loads(answer)["context"])

    def store(self, key: str, query: str = "") -> str:
        return self.write("PUT", f"kv/{key}{query}", self.values[-1])

    def step(self, method: str, path: str, bodies: list[bytes] | None = None, headers: Mapping[str, str] = {},
             is_right: Callable[[bytes], bool] = lambda _: True, *, status: int = 200, keys: int = 1) -> Step:
        """Sends the bodies in turn."""
        turn = itertools.cycle(bodies or [b""])
        return Step(lambda: self.ask(method, path, next(turn) or None, headers),
                    lambda answer: answer[0] == status and is_right(answer[1]), keys)

    def has_value(self, read: Any) -> bool:
        return [sibling["value"].encode() in self.values for sibling in read["siblings"]] == [True]

    def batch_size(self) -> int:
        """The body of a batch must fit the limit for one value, also in base64."""
        return min(100, 700_000 // self.size)


@dataclasses.dataclass
class Verb:
    prepare: Callable[[Link, str], Step]
    yardstick: str = ""  # the name of another verb; without one, this verb on small values
    is_once: bool = False
    has_sizes: bool = True

    def on(self, link: Link) -> Operation:
        return Operation(link.ring, lambda key: self.prepare(link, key), self.is_once)


def is_written(answer: bytes) -> bool:
    return bool(json.loads(answer)["sibling_count"] <= 1)


def read(route: str, prefix: str = "") -> Callable[[Link, str], Step]:
    def prepare(link: Link, key: str) -> Step:
        link.store(prefix + key)
        return link.step("GET", f"{route}/{prefix}{key}",
                         is_right=lambda body: body in link.values if route == "raw" else link.has_value(json.loads(body)))
    return prepare


def head(link: Link, key: str) -> Step:
    link.store(key)
    return link.step("HEAD", f"raw/{key}")


def unchanged(link: Link, key: str) -> Step:
    link.store(key)
    context = json.loads(link.ask("GET", f"kv/{key}")[1])["context"]
    return link.step("GET", f"raw/{key}", headers={"If-None-Match": f'"{context}"'}, status=304)


def placement(link: Link, key: str) -> Step:
    link.store(key)
    return link.step("GET", f"placement/{key}", is_right=lambda body: "preference_list" in json.loads(body))


def create(query: str = "", headers: Mapping[str, str] = {}) -> Callable[[Link, str], Step]:
    return lambda link, key: link.step("PUT", f"kv/{key}{query}", link.values, headers, is_written)


def change(method: str, target: str, context_in: str = "", stored_with: str = "") -> Callable[[Link, str], Step]:
    """A write of an existing key. context_in: the header that gets its context."""
    def prepare(link: Link, key: str) -> Step:
        route, _, path = target.format(key=key).partition("/")
        context = link.store(path.partition("?")[0], stored_with)
        return link.step(method, f"{route}/{path}", link.values if (method, route) == ("PUT", "kv") else None,
                         {context_in: context} if context_in else {})
    return prepare


def upload(link: Link, key: str) -> Step:
    start = f'--{BOUNDARY}\r\nContent-Disposition: form-data; name="file"; filename="a"\r\n\r\n'.encode()
    return link.step("POST", f"upload/{key}", [start + link.values[0] + f"\r\n--{BOUNDARY}--\r\n".encode()],
                     {"Content-Type": f"multipart/form-data; boundary={BOUNDARY}"}, is_written)


def update(route: str, first: object, later: object, prefix: str = "") -> Callable[[Link, str], Step]:
    def prepare(link: Link, key: str) -> Step:
        link.write("POST", f"{route}/{prefix}{key}", json.dumps(first).encode() if first else b"")
        return link.step("POST", f"{route}/{prefix}{key}", [json.dumps(later).encode()] if later else None, is_right=is_written)
    return prepare


def read_merging(route: str, first: object) -> Callable[[Link, str], Step]:
    def prepare(link: Link, key: str) -> Step:
        link.write("POST", f"{route}/{key}", json.dumps(first).encode())
        return link.step("GET", f"raw/{key}", is_right=lambda body: len(json.loads(body)) == len(MEMBERS))
    return prepare


def batch_keys(link: Link, key: str, *, exist: bool) -> list[str]:
    keys = [f"{key}/{number}" for number in range(link.batch_size())]
    if exist:
        entries = [{"op": "put", "key": each, "value": link.values[-1].decode()} for each in keys]
        clients.expect(link.ask("POST", "batch?w=3", json.dumps({"entries": entries}).encode())[0] == 200, "a batch")
    return keys


def batch(op: str) -> Callable[[Link, str], Step]:
    def prepare(link: Link, key: str) -> Step:
        def is_right(body: bytes) -> bool:
            results = json.loads(body)["results"]
            return len(results) == len(keys) and all(each["status"] == 200 and (op != "get" or link.has_value(each))
                                                     for each in results)

        keys = batch_keys(link, key, exist=op != "put")
        fields: dict[str, dict[str, object]] = {"get": {}, "put": {"value": link.values[0].decode()},
                                                "delete": {"overwrite": True}}
        body = json.dumps({"entries": [{"op": op, "key": each, **fields[op]} for each in keys]}).encode()
        return link.step("POST", "batch", [body], is_right=is_right, keys=len(keys))
    return prepare


def leb128(number: int) -> bytes:
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + leb128(number >> 7)


def bulk(route: str, outcome: int) -> Callable[[Link, str], Step]:
    """Counts and the lengths of stamps and contexts are below 128 here, so each takes one byte of the answer."""
    def prepare(link: Link, key: str) -> Step:
        def is_right(body: bytes) -> bool:
            outcomes, at = [], body[1] + 3
            while at < len(body):
                outcomes.append(body[at])
                at += body[at + 1] + 2
            return outcomes == [outcome] * len(keys)

        keys = batch_keys(link, key, exist=route == "contexts")
        value = link.values[0] if route == "values" else b""
        entries = b"".join(leb128(len(each)) + each.encode() + leb128(len(value)) + value + b"\0\0" for each in keys)
        return link.step("POST", f"bulk/{route}", [b"\1\0" + leb128(len(keys)) + entries], is_right=is_right, keys=len(keys))
    return prepare


def listing(path: str, is_right: Callable[[Link, Any], bool], keys: int = 1) -> Callable[[Link, str], Step]:
    return lambda link, _key: link.step("GET", path, is_right=lambda body: is_right(link, json.loads(body)), keys=keys)


def all_keys(link: Link, _key: str) -> Step:
    def act() -> int:
        count, cursor = 0, ""
        while True:
            page = json.loads(link.ask("GET", f"keys?limit=1000{cursor}")[1])
            count += len(page["keys"])
            if page["next_cursor"] is None:
                return count
            cursor = f"&cursor={page['next_cursor']}"
    return Step(act, lambda count: bool(count == LISTED_KEYS))


def is_page(link: Link, page: Any) -> bool:
    return len(page["items"]) == PAGE and all(map(link.has_value, page["items"]))


GET, PUT = "raw GET", "plain PUT"
WHOLE_SET, WHOLE_MAP = {"add": MEMBERS}, {"set": dict.fromkeys(MEMBERS, 1)}
VERBS = {
    GET: Verb(read("raw")),
    PUT: Verb(create(), is_once=True),
    "GET": Verb(read("kv"), GET),
    "GET of a strict key": Verb(read("kv", STRICT), GET),
    "GET of an absent key": Verb(lambda link, key: link.step("GET", f"kv/{key}", status=404), GET, has_sizes=False),
    "HEAD": Verb(head, GET),
    "raw GET of an unchanged value": Verb(unchanged, GET),
    "placement": Verb(placement, GET),
    "PUT with a TTL": Verb(create("?ttl_s=3600"), PUT, is_once=True),
    "PUT if absent": Verb(create(headers={"If-None-Match": "*"}), PUT, is_once=True),
    "PUT with a context": Verb(change("PUT", "kv/{key}", "X-Ring-Context"), PUT, is_once=True),
    "PUT if it matches": Verb(change("PUT", "kv/{key}", "If-Match"), PUT, is_once=True),
    "PUT of a strict key": Verb(change("PUT", f"kv/{STRICT}{{key}}"), PUT),
    "overwrite": Verb(change("PUT", "kv/{key}?overwrite=true"), PUT),
    "overwrite that keeps the TTL": Verb(change("PUT", "kv/{key}?overwrite=true&keep_ttl=true", "", "?ttl_s=3600"), PUT),
    "upload": Verb(upload, PUT, is_once=True),
    "DELETE with a context": Verb(change("DELETE", "kv/{key}", "X-Ring-Context"), PUT, is_once=True),
    "DELETE if it matches": Verb(change("DELETE", "kv/{key}", "If-Match"), PUT, is_once=True),
    "DELETE of all siblings": Verb(change("DELETE", "kv/{key}?overwrite=true"), PUT, is_once=True),
    "PUT of a TTL": Verb(change("PUT", "ttl/{key}?ttl_s=7200", "", "?ttl_s=3600"), PUT),
    "DELETE of a TTL": Verb(change("DELETE", "ttl/{key}", "", "?ttl_s=3600"), PUT, is_once=True),
    "increment of a strict key": Verb(update("incr", None, None, STRICT), PUT, has_sizes=False),
    "increment of a counter": Verb(update("counter", None, None), PUT, has_sizes=False),
    "add to a set of 100": Verb(update("set", WHOLE_SET, {"add": ["new"]}), PUT, is_once=True, has_sizes=False),
    "remove from a set of 100": Verb(update("set", WHOLE_SET, {"remove": ["m1"]}), PUT, is_once=True, has_sizes=False),
    "set in a map of 100": Verb(update("map", WHOLE_MAP, {"set": {"m1": "new"}}), PUT, is_once=True, has_sizes=False),
    "add in a map of 100": Verb(update("map", WHOLE_MAP, {"add": {"m1": 1}}), PUT, has_sizes=False),
    "remove from a map of 100": Verb(update("map", WHOLE_MAP, {"remove": ["m1"]}), PUT, is_once=True, has_sizes=False),
    "raw GET of a set of 100": Verb(read_merging("set", WHOLE_SET), GET, has_sizes=False),
    "raw GET of a map of 100": Verb(read_merging("map", WHOLE_MAP), GET, has_sizes=False),
    "one get of a batch": Verb(batch("get"), GET),
    "one put of a batch": Verb(batch("put"), PUT, is_once=True),
    "one delete of a batch": Verb(batch("delete"), PUT, is_once=True),
    "one context of a bulk request": Verb(bulk("contexts", 4), GET),
    "one value of a bulk request": Verb(bulk("values", 2), PUT, is_once=True)}

# These run on nodes that have only the listed keys, with an index and a change log. They write nothing.
LISTED_GET, RANGE, NAMES, COUNT, CHANGE = ("raw GET of a listed key", "one item of a range", "range without values",
                                           "count of a range", "oldest change")
LISTINGS = {
    LISTED_GET: Verb(lambda link, _key: link.step("GET", f"raw/{LISTED}00", is_right=lambda body: body in link.values)),
    f"listing of all {LISTED_KEYS} keys": Verb(all_keys),
    RANGE: Verb(listing(f"range?prefix={LISTED}&limit={PAGE}", is_page, PAGE), LISTED_GET),
    f"{RANGE} in reverse": Verb(listing(f"range?prefix={LISTED}&limit={PAGE}&reverse=true", is_page, PAGE), LISTED_GET),
    NAMES: Verb(listing(f"range?prefix={LISTED}&keys_only=true", lambda _, page: len(page["items"]) == LISTED_KEYS)),
    COUNT: Verb(listing(f"range?prefix={LISTED}&count_only=true", lambda _, page: int(page["count"]) == LISTED_KEYS)),
    CHANGE: Verb(listing("changes?since=oldest&limit=1", lambda link, page: link.has_value(page["changes"][0])), LISTED_GET)}


def lines(run: Run, verbs: Mapping[str, Verb], link: Link, small: Link) -> Iterator[Line]:
    """A verb without a yardstick has no line for small values, where it would be compared with itself."""
    for name, verb in verbs.items():
        title = f"HTTP {name}, {SIZES[link.size]}" if verb.has_sizes else f"HTTP {name}"
        if verb.yardstick and (verb.has_sizes or link.size == SMALL):
            yield stopwatch.compare(run, f"{title} ÷ {verb.yardstick}", verb.on(link), verbs[verb.yardstick].on(link))
        elif not verb.yardstick and link.size != SMALL:
            yield stopwatch.compare(run, f"{title} ÷ the same with {SIZES[SMALL]}", verb.on(link), verb.on(small))
