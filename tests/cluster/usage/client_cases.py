# SPDX-License-Identifier: GPL-3.0-or-later
"""The one table of calls that the Python and the JavaScript client must both pass.

A call has the names of Python. An object such as {"$bytes": HEX} stands for what JSON cannot say. The outcome of a call
is its result, {"status": ..., "may_exist": ...} for a RingError, or {"refused": MESSAGE}. Of a state, the outcome is
the one field that the call names."""

from unittest.mock import ANY

CONTEXT = {"$context": None}  # of the last state
NAN = {"$nan": None}
A_SET = {"$set": ["a"]}
REFUSED = {"refused": ANY}
TEXT, JSON = "text/plain; charset=utf-8", "application/json"
ORDER = {"id": 7, "note": "größer 🙂", "lines": [{"price": 1.5, "gift": True, "code": None}]}


def binary(value):
    return {"$bytes": value.hex()}


def returning(value):
    return {"$function": value}


def failure(status, may_exist=False):
    return {"status": status, "may_exist": may_exist}


def call(name, *arguments, field=None, **options):
    return {"name": name, "arguments": arguments, "options": options, "field": field}


def get(key, field):
    return call("get", key, field=field)


class Between:
    def __init__(self, least, most):
        self.least, self.most = least, most

    def __eq__(self, other):
        return isinstance(other, int) and self.least <= other <= self.most


def cases(p):
    """For each case, its calls with their outcomes. All keys begin with p or strict/p, and p has an index."""
    return {
        "set, get and delete": [
            (get(f"{p}a", "text"), None), (get(f"{p}a", "json"), None),
            (call("set", f"{p}a", "one"), None), (call("set", f"{p}a", "café 🙂"), None),
            (get(f"{p}a", "values"), [binary("café 🙂".encode())]),
            (get(f"{p}a", "text"), "café 🙂"), (get(f"{p}a", "content_type"), TEXT), (get(f"{p}a", "json"), REFUSED),
            (call("delete", f"{p}a"), None), (get(f"{p}a", "values"), [])],
        "a strict key": [
            (call("set", f"strict/{p}", 41), None), (call("increment", f"strict/{p}"), 42),
            (call("put", f"strict/{p}", "x", if_absent=True), failure(412)),
            (call("delete", f"strict/{p}"), None), (get(f"strict/{p}", "value"), None)],
        "empty text and a byte order mark": [
            step for text in ("", "\ufeffa") for step in [(call("set", f"{p}b", text), None), (get(f"{p}b", "text"), text)]],
        "JSON": [
            step for value in (ORDER, ["milk", "tea"], [], 0, False) for step in [
                (call("set", f"{p}c", value), None), (get(f"{p}c", "json"), value), (get(f"{p}c", "content_type"), JSON)]],
        "bytes": [
            (call("set", binary(p.encode() + b"\xff +?"), binary(b"\0\xff")), None),
            (get(binary(p.encode() + b"\xff +?"), "value"), binary(b"\0\xff")),
            (get(binary(p.encode() + b"\xff +?"), "content_type"), None),
            (get(binary(p.encode() + b"\xff +?"), "text"), REFUSED)],
        "options take effect": [
            (call("set", f"{p}d", "<p>", ttl_s=3600, content_type="text/html"), None),
            (get(f"{p}d", "ttl_s"), Between(3000, 3600)), (get(f"{p}d", "content_type"), "text/html"),
            (call("set", f"{p}d", "x", ttl_s="7200"), None), (get(f"{p}d", "ttl_s"), Between(6600, 7200)),
            (call("set", f"{p}d", "x"), None), (get(f"{p}d", "ttl_s"), None)],
        "siblings and their merge": [
            (call("put", f"{p}e", ["é"]), None), (call("put", f"{p}e", ["é"]), None),
            (get(f"{p}e", "content_types"), [JSON, JSON]), (get(f"{p}e", "json"), ["é"]),
            (call("put", f"{p}e", ["jam"]), None), *((get(f"{p}e", field), failure(409)) for field in ("value", "text", "json")),
            (call("update", f"{p}e", returning(["milk", "tea"])), ["milk", "tea"]),
            (get(f"{p}e", "values"), [binary(b'["milk","tea"]')]),
            (call("put", f"{p}e", "café", CONTEXT), None), (get(f"{p}e", "values"), [binary("café".encode())]),
            (call("delete", f"{p}e", CONTEXT), None), (get(f"{p}e", "values"), [])],
        "a wrong result of a merge changes nothing": [
            (call("set", f"{p}f", "kept"), None), (call("update", f"{p}f", returning(None)), REFUSED),
            (call("update", f"{p}f", returning(A_SET)), REFUSED), (get(f"{p}f", "text"), "kept")],
        "counters, sets and maps": [
            (call("add_to_counter", f"{p}g", 3, ttl_s=3600), 3),
            (call("add_to_counter", f"{p}g", -1, ttl_s=9000, keep_ttl=True), 2), (get(f"{p}g", "ttl_s"), Between(3000, 3600)),
            (call("update_set", f"{p}g", add="a"), failure(409)),
            (call("update_set", f"{p}h", add=["é", binary(b"\xff")]), None), (get(f"{p}h", "json"), ["é", {"base64": "/w=="}]),
            (call("update_set", f"{p}h", add=A_SET, remove=[{"base64": "/w=="}]), None), (get(f"{p}h", "json"), ["a", "é"]),
            (call("update_map", f"{p}i", set={"name": "Zoë", "age": 3}, add={"visits": 2}), None),
            (get(f"{p}i", "json"), {"age": 3, "name": "Zoë", "visits": 2})],
        "batches and ranges": [
            (call("batch", [{"op": "put", "key": f"{p}r/{name}", "value": value, "overwrite": True}
                            for name, value in (("1", ORDER), ("2", "[2]"), ("3", binary(b"3")))]), [None] * 3),
            (call("batch", [{"op": "get", "key": f"{p}r/{name}"} for name in "12"], field="content_type"), [JSON, None]),
            (call("range", f"{p}r/", limit=2, field="json"), [[ANY, ORDER], [ANY, [2]]]),
            (call("keys", f"{p}r/", reverse=True, end=f"{p}r/3"), [binary(f"{p}r/{name}".encode()) for name in "21"]),
            (call("count", f"{p}r/"), 3)],
    }


NO_KEYS = None, True, ["k"], {"k": 1}, NAN, "\ud800"
NO_VALUES = None, NAN, A_SET, returning(1), {"deep": [A_SET]}, [NAN], {"a": binary(b"x")}, "\ud800"
NO_NUMBERS = 1.5, True, "soon", [1], NAN
WITH_OPTIONS = [("get", "k"), ("set", "k", "v"), ("put", "k", "v"), ("delete", "k"), ("update", "k", returning("v")),
                ("increment", "k"), ("add_to_counter", "k"), ("update_set", "k"), ("update_map", "k"), ("range", "k"),
                ("keys", "k"), ("count", "k"), ("batch", []), ("watch", "k"), ("connect", ["127.0.0.1:1"])]

# Each of these must be refused before anything is sent.
WRONG_CALLS = [
    *(call(*arguments, unknown=1) for arguments in WITH_OPTIONS),
    *(call(name, key) for name in ("get", "delete", "increment", "add_to_counter") for key in NO_KEYS),
    *(call(name, key, "v") for name in ("set", "put") for key in NO_KEYS),
    *(call(name, "k", value) for name in ("set", "put") for value in NO_VALUES),
    *(call(name, "k", "v", ttl_s=number) for name in ("set", "put") for number in NO_NUMBERS),
    *(call(name, "k", number) for name in ("increment", "add_to_counter") for number in NO_NUMBERS),
    *(call("update_map", "k", add={"n": number}) for number in NO_NUMBERS),
    *(call("keys", "k", limit=number) for number in NO_NUMBERS),
    call("get"), call("set", "k"), call("set", "k", "v", 60), call("set", "k", "v", content_type=1),
    call("set", "k", "v", content_type="a/b\r\nc: d"), call("put", "k", "v", {"ttl_s": 60}),
    call("put", "k", "v", overwrite=True), call("put", "k", "v", if_absent="no"), call("delete", "k", 1),
    call("update", "k", "v"), call("add_to_counter", "k", keep_ttl="no"),
    call("update_set", "k", ["a"]), call("update_set", "k", add=1), call("update_set", "k", add=[["a"]]),
    call("update_set", "k", remove=[None]), call("update_map", "k", set="ab"), call("update_map", "k", set={"a": 1.5}),
    call("update_map", "k", set={"a": None}), call("update_map", "k", set={"a": {"b": 1}}),
    call("range", ["k"]), call("range", "k", reverse="no"), call("count", "k", start=["a"]),
    call("batch", 1), call("batch", ["k"]), call("batch", [{"op": "set", "key": "k"}]),
    call("batch", [{"op": "put", "key": "k", "value": "v"}, {"op": "put", "key": "l", "value": "v", "ttl": 1}]),
    call("batch", [{"op": "put", "key": "k", "value": A_SET}]), call("request", "GET", "keys", prefix=["k"]),
    call("watch", ["k"]), call("watch", "k", since="today"), call("watch", "k", on_outage=1),
    call("connect", 8101), call("connect", [8101]), call("connect", ["redis://127.0.0.1:1"]),
    call("connect", ["127.0.0.1:port"]), call("connect", ["127.0.0.1:1"], patience_s="long"),
    call("connect", ["127.0.0.1:1"], token=1), call("connect", ["127.0.0.1:1"], user="ann"),
    call("connect", ["127.0.0.1:1"], password="secret"), call("connect", ["http://127.0.0.1:1"], token="secret"),
    call("connect", ["127.0.0.1:1"], token="secret", user="ann", password="secret"),
]
