# SPDX-License-Identifier: MIT
# Copyright (c) 2026 The Ringmaster authors
"""The client of a Ringmaster cluster.

Programs also copy this file as ring_client.py, so it must import nothing but the standard library."""

import base64
import http.client
import json
import math
import os
import re
import ssl
import time
import urllib.parse
import uuid
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, TypeVar

__all__ = ["TEMPORARY", "BatchError", "Client", "Key", "RingError", "State", "Value", "bytes_in", "state_in"]

Key = str | bytes
Value = str | bytes | bytearray | memoryview | dict[str, Any] | list[Any] | tuple[Any, ...] | int | float
TEMPORARY = 0, 503, 504  # the statuses after which another attempt may succeed
_Merged = TypeVar("_Merged", bound=Value)
_BINARY = bytes, bytearray, memoryview
_MOST_IDLE_S = 30  # A node closes an idle connection after 75 s, and a proxy may do so earlier.
_MOST_IDLE_CONNECTIONS = 64  # for each node


class RingError(Exception):
    """status is 0 if no node has answered. may_exist: the write may have taken effect, or may still."""

    def __init__(self, status: int, answer: dict[str, Any], may_exist: bool) -> None:
        super().__init__(json.dumps(answer | {"may_exist": may_exist}, separators=(",", ":")))
        self.status, self.answer, self.may_exist = status, answer, may_exist

    def __reduce__(self) -> tuple[Any, ...]:
        """Python would call the class with the message alone. This suits each subclass, and keeps added notes."""
        return Exception.__new__, (type(self), *self.args), vars(self)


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
    expires_ms: int | None = field(default=None, compare=False, repr=False)  # the exact end of ttl_s, by the nodes' clocks

    @property
    def value(self) -> bytes | None:
        """Raises a RingError with the status 409 if the values differ: the context would replace those not shown."""
        if len(set(self.values)) > 1:
            message = "The key has siblings. Merge its values, as update does."
            raise RingError(409, {"error": "conflict", "message": message}, False)
        return self.values[0] if self.values else None

    @property
    def text(self) -> str | None:
        """Raises a ValueError if the value is not UTF-8."""
        return None if self.value is None else self.value.decode()

    @property
    def json(self) -> Any:
        """The value, parsed. Raises a ValueError if the value is not JSON."""
        return None if self.value is None else json.loads(self.value)


class BatchError(RingError):
    """The first failure of a batch. results has the outcome of every entry."""

    def __init__(self, results: list[State | RingError]) -> None:
        first = next(each for each in results if isinstance(each, RingError))
        super().__init__(first.status, first.answer, first.may_exist)
        self.results = results


def state_in(answer: dict[str, Any]) -> State:
    live = [sibling for sibling in answer.get("siblings", []) if not sibling.get("deleted") and not sibling.get("overwritten")]
    ttls = [sibling.get("ttl_s", 0) for sibling in live]
    types = [(sibling["content_type"] != "application/x-www-form-urlencoded",  # curl's default is nobody's choice
              sibling["written_ms"], sibling["content_type"]) for sibling in live if "content_type" in sibling]
    values = [bytes_in(sibling, "value") for sibling in live]
    expires = bool(ttls) and all(ttls)
    return State(values, answer["context"], answer.get("version"),
                 ttl_s=max(ttls) if expires else None, content_type=max(types)[-1] if types else None,
                 content_types=[sibling.get("content_type") for sibling in live],
                 expires_ms=max(sibling.get("expires_ms", 0) for sibling in live) if expires else None)


def _is_success(status: int, answer: dict[str, Any]) -> bool:
    return status == 200 or (status == 404 and "context" in answer)  # An absent key has a context too.


def _failure(status: int, answer: dict[str, Any], earlier: RingError | None, *, writes: bool) -> RingError:
    is_from_proxy = status >= 500 and "error" not in answer
    may_exist = writes and bool(answer.get("may_exist") or is_from_proxy or (earlier and earlier.may_exist))
    if earlier and not status:  # An answer says more than a dead node.
        status, answer = earlier.status, earlier.answer
    return RingError(status, answer, may_exist)


# Arguments. Each of these functions returns its argument as it is sent, or raises a TypeError or a ValueError.

def _refusal(name: str, wanted: str, given: object) -> TypeError:
    return TypeError(f"{name} must be {wanted}, not {type(given).__name__}.")


def _key(name: str, given: object) -> Key:
    if isinstance(given, _BINARY):
        return bytes(given)
    if not isinstance(given, str):
        raise _refusal(name, "str or bytes", given)
    return given


def _whole(name: str, given: object) -> int:
    """Also takes digits, as they come from a command line."""
    if isinstance(given, str) and re.fullmatch(r"-?[0-9]+", given):
        return int(given)
    if isinstance(given, bool) or not hasattr(given, "__index__"):
        raise _refusal(name, "a whole number", given)
    return int(given.__index__())


def _flag(name: str, given: object) -> bool:
    if given not in (None, False, True):
        raise _refusal(name, "True or False", given)
    return bool(given)


def _header(name: str, given: object) -> str:
    if not isinstance(given, str):
        raise _refusal(name, "str", given)
    if not re.fullmatch(r"[\t -~]*", given):
        raise ValueError(f"{name} must be printable ASCII.")
    return given


def _optional(check: Callable[[str, object], Any], name: str, given: object) -> Any:
    return None if given is None else check(name, given)


def _check_names(document: object) -> None:
    """json.dumps would turn the name 1 into "1"."""
    if isinstance(document, dict):
        for name, item in document.items():
            if not isinstance(name, str):
                raise _refusal("A name in JSON", "str", name)
            _check_names(item)
    elif isinstance(document, (list, tuple)):
        for item in document:
            _check_names(item)


def _body(value: object) -> tuple[bytes, str | None]:
    """Returns the bytes of a value, and the content type of JSON if the value has become JSON."""
    if isinstance(value, _BINARY):
        return bytes(value), None
    if isinstance(value, str):
        return value.encode(), None
    if not isinstance(value, (dict, list, tuple, int, float)):
        raise _refusal("value", "str, bytes, a dict, a list, a number or a bool", value)
    text = json.dumps(value, ensure_ascii=False, allow_nan=False, separators=(",", ":"))
    _check_names(value)
    return text.encode(), "application/json"


def _type_kept(old_type: str | None, value: object) -> str | None:
    """Text and JSON are not compressed, and a value that has become JSON keeps only a content type of JSON."""
    if old_type is None or isinstance(value, _BINARY):
        return old_type
    return old_type.partition("; content-encoding=")[0] if isinstance(value, str) or "json" in old_type else None


_ENTRY_FIELDS: dict[str, Callable[[str, object], object]] = {
    "op": _header, "key": _key, "key_base64": _header, "value": _key, "value_base64": _header, "content_type": _header,
    "context": _header, "idempotency_key": _header, "if_match": _header, "if_none_match": _header, "overwrite": _flag,
    "ttl_s": _whole, "expires_ms": _whole}


def _encoded_entry(entry: object) -> dict[str, Any]:
    if not isinstance(entry, Mapping):
        raise _refusal("An entry", "a dict", entry)
    given = {name: value for name, value in entry.items() if value is not None}
    if given.get("op") not in ("get", "put", "delete"):
        raise ValueError('The op of an entry must be "get", "put" or "delete".')
    if not isinstance(given.get("value", ""), (str, *_BINARY)):
        body, content_type = _body(given["value"])
        given = {"content_type": content_type} | given | {"value": body.decode()}
    encoded: dict[str, Any] = {} if given["op"] == "get" else {"idempotency_key": uuid.uuid4().hex}
    for name, value in given.items():
        if name not in _ENTRY_FIELDS:
            raise TypeError(f"An entry has no field {name!r}. It takes: {', '.join(_ENTRY_FIELDS)}.")
        checked = _ENTRY_FIELDS[name](name, value)
        if isinstance(checked, bytes):
            encoded[f"{name}_base64"] = base64.b64encode(checked).decode()
        else:
            encoded[name] = checked
    return encoded


def _item(name: str, given: object) -> object:
    """A member or a field. A read shows one that is not UTF-8 as {"base64": ...}, so that form is taken too."""
    if isinstance(given, dict) and list(given) == ["base64"]:
        return given
    item = _key(name, given)
    return item if isinstance(item, str) else {"base64": base64.b64encode(item).decode()}


def _listed(name: str, given: object) -> list[object]:
    items = [given] if isinstance(given, (str, *_BINARY)) else given
    if not isinstance(items, Iterable):
        raise _refusal(name, "str, bytes or a list of them", given)
    return [_item(f"An item of {name}", item) for item in items]


def _field_value(name: str, given: object) -> object:
    return _item(name, given) if isinstance(given, (str, dict, *_BINARY)) else _whole(f"{name}, unless it is text,", given)


def _pairs(name: str, given: object, check: Callable[[str, object], object]) -> list[object]:
    if not isinstance(given, Mapping):
        raise _refusal(name, "a dict", given)
    return [[_item(f"A name in {name}", each), check(f"A value in {name}", value)] for each, value in given.items()]


def _json_of(parts: dict[str, list[object]]) -> bytes:
    return json.dumps({name: items for name, items in parts.items() if items}, ensure_ascii=False).encode()


def _expiry(ttl_s: object, keep_ttl: object) -> dict[str, Any]:
    return {"ttl_s": _optional(_whole, "ttl_s", ttl_s), "keep_ttl": _flag("keep_ttl", keep_ttl) or None}


def _parameter(name: str, given: object) -> object:
    if isinstance(given, (str, *_BINARY)):
        return _key(name, given)
    return int(given) if isinstance(given, bool) else _whole(name, given)


def _path(route: str, key: object) -> str:
    return f"{route}/{urllib.parse.quote(_key('key', key), safe='')}"


def _addresses(nodes: object, *, needs_tls: bool) -> list[str]:
    listed = nodes.split(",") if isinstance(nodes, str) else nodes
    if not isinstance(listed, Iterable):
        raise _refusal("nodes", "a list of addresses", nodes)
    addresses = [_header("An address", node).strip() for node in listed if node != ""]
    if needs_tls:
        addresses = [node if "://" in node else f"https://{node}" for node in addresses]
    for node in addresses:
        url = _url_of(node)
        if url.scheme not in ("http", "https") or not url.hostname or url.port == 0 or "@" in url.netloc:
            raise ValueError("An address must be HOST:PORT, http://HOST:PORT or https://HOST:PORT.")
        if needs_tls and url.scheme != "https":
            raise ValueError(f"ca, token and user need TLS, but the address {node} is not https.")
    if not addresses:
        raise ValueError("nodes must have an address.")
    return addresses


def _authorization(token: object, user: object, password: object) -> str | None:
    if user is None:
        if password is not None:
            raise ValueError("A password needs a user.")
        return None if token is None else f"Bearer {_header('token', token)}"
    if token is not None or password is None:
        raise ValueError("Give either a token, or a user and a password.")
    if not isinstance(user, str) or not isinstance(password, str):
        raise TypeError("user and password must be str.")
    return "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()


# Connections

def _url_of(node: str) -> urllib.parse.SplitResult:
    return urllib.parse.urlsplit(node if "://" in node else f"http://{node}")


def _may_count_twice(path: str, body: bytes | None) -> bool:
    """Only the coordinator remembers the id of such an increment, and another node may coordinate the retry."""
    return path.startswith("counter/") or (path.startswith("map/") and b'"add"' in (body or b""))


def _timeout_s(path: str, parameters: dict[str, Any]) -> float:
    """A second more than the node may take. The defaults are those of the node."""
    wait_ms = parameters.get("wait_ms", 30_000 if path == "changes" else 0)
    return (int(wait_ms) + max(int(parameters.get("timeout_ms", 0)), 5000)) / 1000 + 1


def _is_open(link: http.client.HTTPConnection) -> bool:
    """An idle connection has nothing to read, unless the other side has closed it."""
    link.sock.settimeout(0)
    try:
        link.sock.recv(1)
    except OSError as error:
        return isinstance(error, (BlockingIOError, ssl.SSLWantReadError))
    return False


class _Connections:
    """Keeps idle connections. A request takes one for itself; the deques make that safe for threads without a lock."""

    def __init__(self, ca: str | None, authorization: str | None) -> None:
        self._ca, self._authorization = ca, authorization
        # By process and node, because a child of fork() must not use the connections of its parent. The time is monotonic.
        self._idle: dict[tuple[int, str], deque[tuple[http.client.HTTPConnection, float]]] = {}
        self._tls = ssl.create_default_context(cafile=ca) if ca else None

    def __reduce__(self) -> tuple[Any, ...]:
        return _Connections, (self._ca, self._authorization)

    def __del__(self) -> None:
        self.close()

    def close(self) -> None:
        for idle in list(self._idle.values()):
            with suppress(IndexError):
                while True:
                    idle.pop()[0].close()

    def ask(self, node: str, method: str, target: str, body: bytes | None, headers: dict[str, str],
            timeout_s: float) -> tuple[int, Any]:
        """Returns the status and the answer, or the status 0 without an answer. Sends a write at most once."""
        idle = self._idle.setdefault((os.getpid(), node), deque())
        kept = self._take(idle)
        link = kept or self._new_link(node, timeout_s)
        if isinstance(link, http.client.HTTPSConnection):
            headers = headers | self._credentials()
        is_sent = is_reusable = False
        try:
            if not kept:
                link.connect()
            link.sock.settimeout(timeout_s)
            is_sent = True
            link.request(method, target, body, headers)
            response = link.getresponse()
            answer = json.load(response)
            is_reusable = not response.will_close and len(idle) < _MOST_IDLE_CONNECTIONS
            return response.status, answer
        except (OSError, http.client.HTTPException, json.JSONDecodeError, UnicodeDecodeError) as error:
            if kept and method == "GET" and isinstance(error, (ConnectionError, ssl.SSLError)):
                return self.ask(node, method, target, body, headers, timeout_s)
            return 0, {"message": f"{node}: {error}", "may_exist": is_sent}
        finally:
            if is_reusable:
                idle.append((link, time.monotonic()))
            else:
                link.close()

    @staticmethod
    def _take(idle: deque[tuple[http.client.HTTPConnection, float]]) -> http.client.HTTPConnection | None:
        with suppress(IndexError):
            while True:
                link, since = idle.pop()
                if time.monotonic() - since < _MOST_IDLE_S and _is_open(link):
                    return link
                link.close()
        return None

    def _new_link(self, node: str, timeout_s: float) -> http.client.HTTPConnection:
        url = _url_of(node)
        if url.scheme != "https":
            return http.client.HTTPConnection(url.netloc, timeout=timeout_s)
        self._tls = self._tls or ssl.create_default_context(cafile=os.environ.get("RINGCTL_CA"))
        return http.client.HTTPSConnection(url.netloc, timeout=timeout_s, context=self._tls)

    def _credentials(self) -> dict[str, str]:
        token = os.environ.get("RINGCTL_TOKEN")
        authorization = self._authorization or (token and f"Bearer {token}")
        return {"Authorization": authorization} if authorization else {}


class Client:
    """Threads may share a client. A call tries the nodes in turn for patience_s, and then raises a RingError.

    The defaults of nodes, ca and token are $RINGCTL_URL, $RINGCTL_CA and $RINGCTL_TOKEN. ca is the path of a PEM file."""

    def __init__(self, nodes: str | Sequence[str] = (), patience_s: float = 15, *, ca: str | os.PathLike[str] | None = None,
                 token: str | None = None, user: str | None = None, password: str | None = None) -> None:
        if isinstance(patience_s, bool) or not isinstance(patience_s, (int, float)) or math.isnan(patience_s):
            raise _refusal("patience_s", "a number", patience_s)
        authorization = _authorization(token, user, password)
        self.nodes = _addresses(nodes or os.environ.get("RINGCTL_URL", "http://127.0.0.1:8101"),
                                needs_tls=bool(ca or authorization))
        self.patience_s = patience_s
        self._turn = 0
        self._connections = _Connections(None if ca is None else os.fspath(ca), authorization)

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Closes the idle connections. A later call opens a new one."""
        self._connections.close()

    def get(self, key: Key) -> State:
        return self._on_key("GET", "kv", key)

    def set(self, key: Key, value: Value, *, ttl_s: int | None = None, content_type: str | None = None) -> State:
        """Replaces whatever the key holds. Text and JSON get their content types, unless another one is given."""
        body, own_type = _body(value)
        if isinstance(value, str):
            own_type = "text/plain; charset=utf-8"
        content_type = _optional(_header, "content_type", content_type) or own_type
        headers = {"Content-Type": content_type} if content_type else {}
        return self._on_key("PUT", "kv", key, body, headers, ttl_s=_optional(_whole, "ttl_s", ttl_s), overwrite=True)

    def put(self, key: Key, value: Value, context: str = "", *, ttl_s: int | None = None, content_type: str | None = None,
            if_absent: bool = False) -> State:
        """Without a context, the value becomes a further sibling, or replaces that of a strict key.

        It has only the TTL and the content type that are given, or that of JSON. A condition that fails is the status 412."""
        body, own_type = _body(value)
        context = _optional(_header, "context", context) or ""
        headers = {"If-None-Match": "*"} if _flag("if_absent", if_absent) else {"X-Ring-Context": context}
        if content_type := _optional(_header, "content_type", content_type) or own_type:
            headers["Content-Type"] = content_type
        return self._on_key("PUT", "kv", key, body, headers, ttl_s=_optional(_whole, "ttl_s", ttl_s))

    def delete(self, key: Key, context: str | None = None) -> State:
        """Without a context, deletes whatever the key holds. A busy counter needs that: it outdates each context."""
        if context is None:
            return self._on_key("DELETE", "kv", key, overwrite=True)
        return self._on_key("DELETE", "kv", key, None, {"X-Ring-Context": _header("context", context)})

    def update(self, key: Key, merge: Callable[[list[bytes]], _Merged]) -> _Merged:
        """Replaces the key's values by merge(values), and keeps their expiry and content type.

        A retry may store a value twice, so merge must ignore copies."""
        if not callable(merge):
            raise _refusal("merge", "a function", merge)
        while True:
            read = self.get(key)
            began = time.monotonic()
            value = merge(read.values)
            ttl_s = read.ttl_s and max(1, math.ceil(read.ttl_s - (time.monotonic() - began)))
            body, own_type = _body(value)
            headers = {"X-Ring-Context": read.context}
            if content_type := _type_kept(read.content_type, value) or own_type:
                headers["Content-Type"] = content_type
            if read.expires_ms:  # ttl_s is rounded up, so each update would prolong it
                headers["X-Ring-Expires-Ms"] = str(read.expires_ms)
            try:
                self._on_key("PUT", "kv", key, body, headers, ttl_s=ttl_s)
                return value
            except RingError as error:
                if error.status != 412 or error.may_exist:  # 412: a strict key has changed since the read
                    raise

    def increment(self, key: Key, by: int = 1) -> int:
        """Only for strict keys."""
        return int(self._on_key("POST", "incr", key, by=_optional(_whole, "by", by)).values[0])

    def add_to_counter(self, key: Key, by: int = 1, *, ttl_s: int | None = None, keep_ttl: bool = False) -> int:
        """Returns the sum that the coordinator knows. After a RingError with may_exist, a second call may count twice.

        With keep_ttl, ttl_s applies only to a new key. The same holds for sets and maps."""
        answer = self.request("POST", _path("counter", key), by=_optional(_whole, "by", by), **_expiry(ttl_s, keep_ttl))
        return int(answer["sum"])

    def update_set(self, key: Key, *, add: Key | Iterable[Key] = (), remove: Key | Iterable[Key] = (),
                   ttl_s: int | None = None, keep_ttl: bool = False) -> None:
        """Removes, then adds. get() returns a counter, a set or a map as one value of JSON."""
        body = _json_of({"remove": _listed("remove", remove), "add": _listed("add", add)})
        self.request("POST", _path("set", key), body, **_expiry(ttl_s, keep_ttl))

    def update_map(self, key: Key, *, set: Mapping[Any, str | bytes | int] = {}, add: Mapping[Any, int] = {},
                   remove: Key | Iterable[Key] = (), ttl_s: int | None = None, keep_ttl: bool = False) -> None:
        """Removes, then sets, then adds. With add, a second call may count twice, as for a counter."""
        body = _json_of({"remove": _listed("remove", remove), "set": _pairs("set", set, _field_value),
                         "add": _pairs("add", add, _whole)})
        self.request("POST", _path("map", key), body, **_expiry(ttl_s, keep_ttl))

    def range(self, prefix: Key = "", *, start: Key = "", end: Key = "", reverse: bool = False,
              limit: int | None = None) -> Iterator[tuple[bytes, State]]:
        """The keys with start <= key < end in byte order, each with what get() returns. The prefix needs an index."""
        for page in self._pages(prefix, start, end, reverse, limit):
            yield from ((bytes_in(item, "key"), state_in(item)) for item in page["items"])

    def keys(self, prefix: Key = "", *, start: Key = "", end: Key = "", reverse: bool = False,
             limit: int | None = None) -> Iterator[bytes]:
        for page in self._pages(prefix, start, end, reverse, limit, keys_only=True):
            yield from (bytes_in(item, "key") for item in page["items"])

    def count(self, prefix: Key = "", *, start: Key = "", end: Key = "") -> int:
        return sum(page["count"] for page in self._pages(prefix, start, end, False, None, count_only=True))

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
        method, path = _header("method", method), _header("path", path)
        body = None if body is None else _body(body)[0]
        given = {name: _parameter(name, value) for name, value in parameters.items() if value is not None}
        headers = headers or {}
        takes_id = method != "GET" and not path.startswith("ttl/") and "keep_ttl" not in given
        if takes_id and "idempotency-key" not in map(str.lower, headers):
            headers = headers | {"Idempotency-Key": uuid.uuid4().hex}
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

    def _with_nodes(self, nodes: list[str], patience_s: float) -> "Client":
        """For ring_watch: a client of other nodes, with the same credentials and connections."""
        other = Client(self.nodes, patience_s)
        other.nodes, other._connections = nodes, self._connections
        return other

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

    def _pages(self, prefix: Key, start: Key, end: Key, reverse: bool, limit: int | None, **parameters: Any) -> Iterator[Any]:
        parameters |= {"prefix": _optional(_key, "prefix", prefix), "start": _optional(_key, "start", start),
                       "end": _optional(_key, "end", end), "reverse": _flag("reverse", reverse)}
        left, cursor = math.inf if limit in (None, math.inf) else _whole("limit", limit), ""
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
        return self._connections.ask(node, method, target, body, headers, _timeout_s(path, parameters))
