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
from collections.abc import Callable, Sequence
from contextlib import closing
from dataclasses import dataclass
from typing import Any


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


def state_in(answer: dict[str, Any]) -> State:
    live = [sibling for sibling in answer.get("siblings", []) if not sibling.get("deleted")]
    ttls = [sibling.get("ttl_s", 0) for sibling in live]
    types = [(sibling["written_ms"], sibling["content_type"]) for sibling in live if "content_type" in sibling]
    return State([bytes_in(sibling, "value") for sibling in live], answer["context"], answer.get("version"),
                 ttl_s=max(ttls) if ttls and all(ttls) else None, content_type=max(types)[1] if types else None)


class Client:
    def __init__(self, nodes: Sequence[str] = (), patience_s: float = 15) -> None:
        self.nodes = list(nodes or os.environ.get("RINGCTL_URL", "http://127.0.0.1:8101").split(","))
        self.patience_s = patience_s
        self._turn = 0
        self._tls: ssl.SSLContext | None = None

    def get(self, key: str) -> State:
        return self._on_key("GET", "kv", key)

    def put(self, key: str, value: bytes, context: str = "", *, ttl_s: int | None = None, content_type: str | None = None,
            if_absent: bool = False) -> State:
        """Without a context, the value becomes a further sibling, or replaces that of a strict key.

        It has only the TTL and the content type that are given. A condition that fails is the status 412."""
        headers = {"If-None-Match": "*"} if if_absent else {"X-Ring-Context": context}
        if content_type:
            headers["Content-Type"] = content_type
        return self._on_key("PUT", "kv", key, value, headers, ttl_s=ttl_s)

    def delete(self, key: str, context: str) -> State:
        return self._on_key("DELETE", "kv", key, None, {"X-Ring-Context": context})

    def update(self, key: str, merge: Callable[[list[bytes]], bytes]) -> bytes:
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

    def increment(self, key: str, by: int = 1) -> int:
        """Only for strict keys."""
        return int(self._on_key("POST", "incr", key, by=by).values[0])

    def request(self, method: str, path: str, body: bytes | None = None, headers: dict[str, str] | None = None,
                **parameters: object) -> Any:
        """Tries the nodes in turn. All attempts of a write have one id, by which the cluster recognises a retry."""
        given = {name: value for name, value in parameters.items() if value is not None}
        target = f"/api/v1/{path}?{urllib.parse.urlencode(given, quote_via=urllib.parse.quote)}"
        headers = (headers or {}) | ({} if method == "GET" else {"Idempotency-Key": uuid.uuid4().hex})
        deadline, pause, may_exist = time.monotonic() + self.patience_s, 0.01, False
        failure = None
        while True:
            turn = self._turn
            status, answer = self._ask(self.nodes[turn], method, target, body, headers)
            if status == 200 or (status == 404 and "context" in answer):  # An absent key has a context too.
                return answer
            may_exist = method != "GET" and (may_exist or answer.get("may_exist", False))
            if status or not failure:  # An answer says more than a dead node.
                failure = status, answer
            if status not in (0, 503, 504) or time.monotonic() > deadline:
                raise RingError(*failure, may_exist)
            self._turn = (turn + 1) % len(self.nodes)
            time.sleep(pause)
            pause = min(2 * pause, 1)

    def _on_key(self, method: str, route: str, key: str, body: bytes | None = None, headers: dict[str, str] | None = None,
                **parameters: object) -> State:
        answer = self.request(method, f"{route}/{urllib.parse.quote(key, safe='')}", body, headers, **parameters)
        return state_in(answer)

    def _ask(self, node: str, method: str, target: str, body: bytes | None, headers: dict[str, str]) -> tuple[int, Any]:
        url = urllib.parse.urlsplit(node if "://" in node else f"http://{node}")
        link = http.client.HTTPConnection(url.netloc, timeout=6)  # A node gives up after 5 s.
        if url.scheme == "https":
            self._tls = self._tls or ssl.create_default_context(cafile=os.environ.get("RINGCTL_CA"))
            link = http.client.HTTPSConnection(url.netloc, timeout=6, context=self._tls)
            if token := os.environ.get("RINGCTL_TOKEN"):
                headers = headers | {"Authorization": f"Bearer {token}"}
        try:
            with closing(link):
                link.request(method, target, body, headers)
                answer = link.getresponse()
                return answer.status, json.load(answer)
        except (OSError, http.client.HTTPException, json.JSONDecodeError) as error:
            return 0, {"message": f"{node}: {error}", "may_exist": not isinstance(error, ConnectionRefusedError)}
