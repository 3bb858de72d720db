# SPDX-License-Identifier: GPL-3.0-or-later
"""A small client to copy into your program. Like ringctl, it reads RINGCTL_URL, RINGCTL_CA and RINGCTL_TOKEN."""

import base64
import http.client
import json
import math
import os
import ssl
import time
import urllib.parse
import uuid
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, field
from typing import Any

Key = str | bytes
TEMPORARY = 0, 503, 504  # the statuses after which another attempt may succeed


class RingError(Exception):
    """status is 0 if no node has answered. may_exist: the write may have taken effect, or may still."""

    def __init__(self, status: int, answer: dict[str, Any], may_exist: bool) -> None:
        super().__init__(json.dumps(answer | {"may_exist": may_exist}, separators=(",", ":")))
        self.status, self.answer, self.may_exist = status, answer, may_exist


def bytes_in(answer: dict[str, Any], name: str) -> bytes:
    return str(answer[name]).encode() if name in answer else base64.b64decode(answer[f"{name}_base64"])


@dataclass
class State:
    values: list[bytes]  # of a read: none if the key is absent, several if it has siblings
    context: str  # a write with it replaces what this answer has seen
    version: int | None  # only of a strict key
    ttl_s: int | None = None  # the longest time that a value has left; None if one of them never expires
    content_type: str | None = None  # of the newest value that has one
    content_types: list[str | None] = field(default_factory=list, compare=False)  # one for each of the values


class BatchError(RingError):
    """The first failure of a batch. results has the outcome of every entry."""

    def __init__(self, results: list[State | RingError]) -> None:
        first = next(each for each in results if isinstance(each, RingError))
        super().__init__(first.status, first.answer, first.may_exist)
        self.results = results


def state_in(answer: dict[str, Any]) -> State:
    live = [sibling for sibling in answer.get("siblings", []) if not sibling.get("deleted")]
    ttls = [sibling.get("ttl_s", 0) for sibling in live]
    types = [(sibling["written_ms"], sibling["content_type"]) for sibling in live if "content_type" in sibling]
    return State([bytes_in(sibling, "value") for sibling in live], answer["context"], answer.get("version"),
                 ttl_s=max(ttls) if ttls and all(ttls) else None, content_type=max(types)[1] if types else None,
                 content_types=[sibling.get("content_type") for sibling in live])


def _is_success(status: int, answer: dict[str, Any]) -> bool:
    return status == 200 or (status == 404 and "context" in answer)  # An absent key has a context too.


def _failure(status: int, answer: dict[str, Any], earlier: RingError | None, *, writes: bool) -> RingError:
    is_from_proxy = status >= 500 and "error" not in answer
    may_exist = writes and bool(answer.get("may_exist") or is_from_proxy or (earlier and earlier.may_exist))
    if earlier and not status:  # An answer says more than a dead node.
        status, answer = earlier.status, earlier.answer
    return RingError(status, answer, may_exist)


def _encoded_entry(entry: dict[str, Any]) -> dict[str, Any]:
    encoded = {} if entry.get("op") == "get" else {"idempotency_key": uuid.uuid4().hex}
    for name, value in entry.items():
        if isinstance(value, bytes):
            encoded[f"{name}_base64"] = base64.b64encode(value).decode()
        elif value is not None:
            encoded[name] = value
    return encoded


def _json_of(parts: dict[str, list[Any]]) -> bytes:
    return json.dumps({name: items for name, items in parts.items() if items}, ensure_ascii=False,
                      default=lambda binary: {"base64": base64.b64encode(binary).decode()}).encode()


def _listed(names: Key | Iterable[Key]) -> list[Key]:
    return [names] if isinstance(names, (str, bytes)) else list(names)


def _path(route: str, key: Key) -> str:
    return f"{route}/{urllib.parse.quote(key, safe='')}"


def _may_count_twice(path: str, body: bytes | None) -> bool:
    """Only the coordinator remembers the id of such an increment, and another node may coordinate the retry."""
    return path.startswith("counter/") or (path.startswith("map/") and b'"add"' in (body or b""))


def _timeout_s(path: str, parameters: dict[str, Any]) -> float:
    """A second more than the node may take. The defaults are those of the node."""
    wait_ms = parameters.get("wait_ms", 30_000 if path == "changes" else 0)
    return (int(wait_ms) + max(int(parameters.get("timeout_ms", 0)), 5000)) / 1000 + 1


class Client:
    def __init__(self, nodes: Sequence[str] = (), patience_s: float = 15) -> None:
        self.nodes = list(nodes or os.environ.get("RINGCTL_URL", "http://127.0.0.1:8101").split(","))
        self.patience_s = patience_s
        self._turn = 0
        self._tls: ssl.SSLContext | None = None

    def get(self, key: Key) -> State:
        return self._on_key("GET", "kv", key)

    def put(self, key: Key, value: bytes, context: str = "", *, ttl_s: int | None = None, content_type: str | None = None,
            if_absent: bool = False) -> State:
        """Without a context, the value becomes a further sibling, or replaces that of a strict key.

        It has only the TTL and the content type that are given. A condition that fails is the status 412."""
        headers = {"If-None-Match": "*"} if if_absent else {"X-Ring-Context": context}
        if content_type:
            headers["Content-Type"] = content_type
        return self._on_key("PUT", "kv", key, value, headers, ttl_s=ttl_s)

    def delete(self, key: Key, context: str | None) -> State:
        """With None, deletes whatever the key holds. A busy counter needs that: it outdates each context."""
        if context is None:
            return self._on_key("DELETE", "kv", key, overwrite=True)
        return self._on_key("DELETE", "kv", key, None, {"X-Ring-Context": context})

    def update(self, key: Key, merge: Callable[[list[bytes]], bytes]) -> bytes:
        """Replaces the key's values by merge(values), and keeps their expiry and content type.

        A retry may store a value twice, so merge must ignore copies."""
        while True:
            read = self.get(key)
            began = time.monotonic()
            value = merge(read.values)
            ttl_s = read.ttl_s and max(1, math.ceil(read.ttl_s - (time.monotonic() - began)))
            try:
                self.put(key, value, read.context, ttl_s=ttl_s, content_type=read.content_type)
                return value
            except RingError as error:
                if error.status != 412 or error.may_exist:  # 412: a strict key has changed since the read
                    raise

    def increment(self, key: Key, by: int = 1) -> int:
        """Only for strict keys."""
        return int(self._on_key("POST", "incr", key, by=by).values[0])

    def add_to_counter(self, key: Key, by: int = 1, *, ttl_s: int | None = None) -> int:
        """Returns the sum that the coordinator knows. After a RingError with may_exist, a second call may count twice."""
        return int(self.request("POST", _path("counter", key), by=by, ttl_s=ttl_s)["sum"])

    def update_set(self, key: Key, *, add: Key | Iterable[Key] = (), remove: Key | Iterable[Key] = (),
                   ttl_s: int | None = None) -> None:
        """Removes, then adds. get() returns a counter, a set or a map as one value of JSON."""
        self.request("POST", _path("set", key), _json_of({"remove": _listed(remove), "add": _listed(add)}), ttl_s=ttl_s)

    def update_map(self, key: Key, *, set: Mapping[Key, str | bytes | int] = {}, add: Mapping[Key, int] = {},
                   remove: Key | Iterable[Key] = (), ttl_s: int | None = None) -> None:
        """Removes, then sets, then adds. With add, a second call may count twice, as for a counter."""
        body = _json_of({"remove": _listed(remove), "set": list(set.items()), "add": list(add.items())})
        self.request("POST", _path("map", key), body, ttl_s=ttl_s)

    def range(self, prefix: Key = "", *, start: Key = "", end: Key = "", reverse: bool = False,
              limit: int | None = None) -> Iterator[tuple[bytes, State]]:
        """The keys with start <= key < end in byte order, each with what get() returns. The prefix needs an index."""
        for page in self._pages(limit, prefix=prefix, start=start, end=end, reverse=reverse):
            yield from ((bytes_in(item, "key"), state_in(item)) for item in page["items"])

    def keys(self, prefix: Key = "", *, start: Key = "", end: Key = "", reverse: bool = False,
             limit: int | None = None) -> Iterator[bytes]:
        for page in self._pages(limit, prefix=prefix, start=start, end=end, reverse=reverse, keys_only=True):
            yield from (bytes_in(item, "key") for item in page["items"])

    def count(self, prefix: Key = "", *, start: Key = "", end: Key = "") -> int:
        return sum(page["count"] for page in self._pages(None, prefix=prefix, start=start, end=end, count_only=True))

    def batch(self, entries: Iterable[dict[str, Any]]) -> list[State]:
        """Runs up to 1000 entries such as {"op": "put", "key": "a", "value": b"1"}, and repeats those that fail.

        A batch is no transaction: after a BatchError, the other entries have taken effect."""
        encoded = [_encoded_entry(entry) for entry in entries]
        states: dict[int, State] = {}
        failures: dict[int, RingError] = {}
        pending, attempts = list(range(len(encoded))), self._attempts()
        while pending and (node := next(attempts, None)) is not None:
            sent, pending = pending, []
            answers = self._ask_batch(node, [encoded[at] for at in sent])
            advances = any(answer["status"] == 200 for answer in answers)
            for at, answer in zip(sent, answers):
                status, writes = answer["status"], encoded[at].get("op") != "get"
                if _is_success(status, answer):
                    states[at] = state_in(answer)
                    continue
                failures[at] = _failure(status, answer, failures.get(at), writes=writes)
                if status in TEMPORARY or (status == 413 and not writes and advances):  # 413: others have filled the answer
                    pending.append(at)
            if advances:
                attempts = self._attempts()
        if len(states) < len(encoded):
            raise BatchError([states.get(at) or failures[at] for at in range(len(encoded))])
        return [states[at] for at in range(len(encoded))]

    def request(self, method: str, path: str, body: bytes | None = None, headers: dict[str, str] | None = None,
                **parameters: object) -> Any:
        """Tries the nodes in turn. All attempts of a write have one id, by which the cluster recognises a retry."""
        given = {name: int(value) if isinstance(value, bool) else value
                 for name, value in parameters.items() if value is not None}
        headers = (headers or {}) | ({} if method == "GET" else {"Idempotency-Key": uuid.uuid4().hex})
        failure = None
        for node in self._attempts():
            status, answer = self._ask(node, method, path, given, body, headers)
            if _is_success(status, answer):
                return answer
            failure = _failure(status, answer, failure, writes=method != "GET")
            if status not in TEMPORARY:
                break
            if failure.may_exist and _may_count_twice(path, body):
                self._turn = (self.nodes.index(node) + 1) % len(self.nodes)  # for the next call
                break
        assert failure
        raise failure

    def _attempts(self) -> Iterator[str]:
        """The node for each attempt, at least one, with growing pauses between them."""
        deadline, pause = time.monotonic() + self.patience_s, 0.01
        while True:
            turn = self._turn
            yield self.nodes[turn]
            self._turn = (turn + 1) % len(self.nodes)
            if time.monotonic() >= deadline:
                return
            time.sleep(pause)
            pause = min(2 * pause, 1)

    def _pages(self, limit: int | None, **parameters: Any) -> Iterator[Any]:
        left, cursor = math.inf if limit is None else limit, ""
        while left and cursor is not None:  # A short or empty page need not be the last.
            page = self.request("GET", "range", cursor=cursor, limit=min(left, 1000), **parameters)
            yield page
            left, cursor = left - page["count"], page["next_cursor"]

    def _ask_batch(self, node: str, entries: list[dict[str, Any]]) -> Any:
        body = json.dumps({"entries": entries}, ensure_ascii=False).encode()
        status, answer = self._ask(node, "POST", "batch", {}, body, {})
        return answer["results"] if status == 200 else [answer | {"status": status}] * len(entries)

    def _on_key(self, method: str, route: str, key: Key, body: bytes | None = None, headers: dict[str, str] | None = None,
                **parameters: object) -> State:
        return state_in(self.request(method, _path(route, key), body, headers, **parameters))

    def _ask(self, node: str, method: str, path: str, parameters: dict[str, Any], body: bytes | None,
             headers: dict[str, str]) -> tuple[int, Any]:
        target = f"/api/v1/{path}?{urllib.parse.urlencode(parameters, quote_via=urllib.parse.quote)}"
        url = urllib.parse.urlsplit(node if "://" in node else f"http://{node}")
        link = http.client.HTTPConnection(url.netloc, timeout=_timeout_s(path, parameters))
        if url.scheme == "https":
            self._tls = self._tls or ssl.create_default_context(cafile=os.environ.get("RINGCTL_CA"))
            link = http.client.HTTPSConnection(url.netloc, timeout=link.timeout, context=self._tls)
            if token := os.environ.get("RINGCTL_TOKEN"):
                headers = headers | {"Authorization": f"Bearer {token}"}
        try:
            with closing(link):
                link.request(method, target, body, headers)
                answer = link.getresponse()
                return answer.status, json.load(answer)
        except (OSError, http.client.HTTPException, json.JSONDecodeError) as error:
            return 0, {"message": f"{node}: {error}", "may_exist": not isinstance(error, ConnectionRefusedError)}
