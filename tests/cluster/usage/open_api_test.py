# SPDX-License-Identifier: GPL-3.0-or-later
"""Real requests and answers of every route fit /openapi.json, and so does the manual. Needs Debian's Python."""

import signal
import unittest

from jsonschema import Draft202012Validator

from usage import ROOT, Usage, settle, wait_for


def closed(schema):
    """The description leaves room for the fields of later releases. The answers of this one have none."""
    if not isinstance(schema, dict):
        return schema
    inner = {name: closed(part) for name, part in schema.items()}
    return {"additionalProperties": False, **inner} if "required" in schema and "properties" in schema else inner


class OpenApi(Usage):
    def check(self, value, schema):
        Draft202012Validator.check_schema(schema)
        Draft202012Validator(closed(schema | {"components": self.document["components"]})).validate(value)

    def ask(self, request, body=None, status=200, headers=None, node=None, **segments):
        method, target = request.split()
        target = target if target.startswith("/") else f"/api/v1/{target}"
        path = target.partition("?")[0]
        answer = (node or self.node).call(method, target.format_map({"key": "k", "name": "ann"} | segments), body, headers)
        self.assertEqual(answer.status, status, f"{request}: {answer.body}")
        self.asked.add((path, method.lower()))
        self.judge(path, method.lower(), body, answer)
        return answer.json if answer.headers.get_content_type() == "application/json" else answer

    def judge(self, path, method, body, answer):
        operation = self.document["paths"][path][method]
        if isinstance(body, dict):
            self.check(body, operation["requestBody"]["content"]["application/json"]["schema"])
        responses = {str(answer.status): self.document["components"]["responses"]["Error"]} if answer.status >= 400 else {}
        content = (responses | operation["responses"])[str(answer.status)].get("content", {})
        kind = answer.headers.get_content_type()
        self.assertTrue(not answer.body or {kind, "*/*"} & set(content), f"{path}: {kind}")
        if kind == "application/json":
            self.check(answer.json, content[kind]["schema"])

    def test_every_route(self):
        self.box.use_tls()
        self.nodes = self.cluster("--strict", "s", "--change-log", "8M", "--history", 4)
        self.node, self.asked = self.nodes[0], set()
        self.document = self.node.call("GET", "/openapi.json").json
        for tour in (self.use_keys, self.use_merging_values, self.use_ranges, self.use_accounts, self.inspect, self.operate,
                     self.change_the_ring):
            tour()
        operations = {(path, method): each for path, methods in self.document["paths"].items()
                      for method, each in methods.items()}
        self.assertEqual(set(operations), self.asked)
        self.assertEqual(len({each["operationId"] for each in operations.values()}), len(operations))
        self.assertEqual([one for each in operations.values() for one in each["parameters"] if one.get("description") == ""], [])

    def use_keys(self):
        for key in "k", "s", "%FE", "gone":
            self.ask("GET kv/{key}", status=404, key=key)
            self.ask("GET raw/{key}", status=404, key=key)
            written = self.ask("PUT kv/{key}?ttl_s=900&return=siblings&trace=true&w=3", b"\xff", 200,
                               {"Content-Type": "a/b"}, key=key)
            self.ask("PUT kv/{key}", b"v", 412, {"If-None-Match": "*"}, key=key)
            self.ask("GET kv/{key}?trace=true", key=key)
        self.ask("DELETE kv/{key}?w=3", headers={"X-Ring-Context": written["context"]}, key="gone")
        self.ask("GET traces/{id}", id=written["quorum"]["trace"])
        self.ask("GET raw/{key}", None, 304, {"If-None-Match": self.ask("GET raw/{key}").headers["ETag"]})
        self.ask("PUT kv/{key}", b"sibling")
        self.ask("DELETE kv/{key}?w=3", headers={"X-Ring-Context": ""})
        self.assertEqual(len(self.ask("GET raw/{key}", status=300)["siblings"]), 3)
        self.ask("POST upload/{key}", b"--a\r\n\r\nv\r\n--a--", 200, {"Content-Type": "multipart/form-data; boundary=a"}, key="f")
        self.ask("GET kv/{key}?newest=true")
        self.ask("PUT ttl/{key}?ttl_s=900", key="f")
        self.ask("DELETE ttl/{key}", key="f")
        self.ask("POST incr/{key}?by=5", key="sum")
        self.ask("POST batch", {"entries": [{"op": "get", "key": "k"}, {"op": "get", "key": "none"},
                                            {"op": "put", "key": "b", "value": "v", "ttl_s": 9, "if_none_match": "*",
                                             "content_type": "a/b"}]})
        for what in "contexts", "values":
            self.ask(f"POST bulk/{what}", b"\1\0\1\1c\0\0\0")
        self.ask("GET changes?since=0000000000000001-5", status=410)

    def use_merging_values(self):
        binary = {"base64": "/w=="}
        for prefix in "m", "s":
            self.assertEqual(self.ask("POST counter/{key}?by=-2&ttl_s=900&keep_ttl=true", key=f"{prefix}1")["sum"], -2)
            self.ask("POST set/{key}?return=siblings", {"add": ["a", binary], "remove": ["b"]}, key=f"{prefix}2")
            self.ask("POST map/{key}", {"set": {"a": "x", "b": binary, "c": 1}, "add": [[binary, 2]], "remove": ["d"]},
                     key=f"{prefix}3")
        self.ask("POST counter/{key}", status=409, key="s2")
        self.ask("POST set/{key}", {"add": ["a"]}, 412, {"If-Match": "*"}, key="none")

    def use_ranges(self):
        self.ask("GET range", status=409)
        self.ask("PUT indexes?prefix=")
        self.ask("PUT indexes?prefix=%FE")
        wait_for("the indexes are complete", lambda: all(each["complete"] for each in self.ask("GET indexes")["indexes"]))
        for query in "reverse=true", "keys_only=true&limit=1", "count_only=true", "start=+":
            self.assertGreater(self.ask(f"GET range?{query}")["count"], 0)
        self.ask("DELETE indexes?prefix=%FE")

    def use_accounts(self):
        self.ask("PUT users/{name}", {"role": "reader", "password": "password"})
        self.ask("PUT users/{name}/grants", {"grants": [{"prefix": "a", "role": "writer"}]})
        self.ask("PUT users/{name}/grants/{prefix}", {"role": "writer"}, prefix="b")
        self.ask("DELETE users/{name}/grants/{prefix}", prefix="b")
        token = self.ask("POST tokens", {"user": "ann", "label": "shop", "ttl_s": 900})
        as_ann = {"Authorization": f"Bearer {token['token']}"}
        self.ask("GET whoami", headers=as_ann)
        self.ask("PUT whoami", {"present_password": "password", "password": "another one"}, headers=as_ann)
        self.ask("GET users")
        self.ask("GET tokens")
        self.ask("DELETE tokens/{id}", id=token["id"])
        self.ask("DELETE users/{name}")

    def inspect(self):
        segment = f"stamp={self.ask('GET backup')['stamp']}&segment=0"
        for target in f"""keys keys?limit=1 changes?since=oldest members ring strict cluster/progress cluster/whatif?lose=n2
                cluster/versions /health /metrics /openapi.json stats log traces?since_us=0 hints faults conflicts?limit=1
                findings findings/history report probe
                density tree?peer=n2 copies?peer=n2 tombstones largest hot store backup/hashes?{segment}
                backup/sets?{segment}&holding=owned placement/{{key}}?preview=9 history/{{key}}""".split():
            self.ask(f"GET {target}")
        for node in self.nodes:
            self.ask("GET reaping/{key}", key="gone", node=node)
        self.ask("GET history/{key}", key="gone")
        self.ask("GET events", status=400)

    def operate(self):
        for request in ("PUT strict?prefix=t", "DELETE strict?prefix=t", "POST strict/skip?up_to=9", "POST repair", "POST scrub",
                        "POST cluster/finalize", "PUT redis/databases", "DELETE redis/databases"):
            self.ask(request)
        self.ask("POST restore?mode=merge", b"\0")
        self.ask("POST faults", {"links": [{"peer": "n2", "delay_ms": 1}], "disk": {"slow_ms": 0}})
        self.ask("POST store/merge?folder=set-aside-1", status=400)
        self.ask("POST store/accept-loss")
        nobody = f"http://{self.box.free_address()}/"
        self.ask("PUT alerts", {"webhook_url": nobody, "format": "slack", "name": "chat", "heartbeat_url": nobody})
        for method in "PUT", "DELETE":
            self.ask(f"{method} findings/dismissed/{{code}}", code="no_alerts")
        for request in "POST alerts/test", "PUT alerts/quiet?ttl_s=900", "GET alerts", "DELETE alerts/quiet":
            self.ask(request)

    def change_the_ring(self):
        self.ask("POST cluster/plan", {"changes": [{"kind": "join", "node": "n4"}]})
        for what, body in ("join", None), ("cancel", None), ("remove", {"node": "n2"}), ("move", {"slots": [1]}):
            self.ask(f"POST cluster/{what}", body, 200 if what == "move" else 409)
        self.ask("GET cluster/progress")
        settle(self.nodes)
        self.ask("POST cluster/settings", {"read_quorum": 3, "accept": True})
        settle(self.nodes)
        self.nodes[2].stop(signal.SIGKILL)
        self.ask("PUT kv/{key}?w=3", b"v", 503)
        for target in "members", "stats", "hints", "placement/{key}", "/health":
            self.ask(f"GET {target}")
        self.assertEqual(self.ask("GET keys?partial=true")["gaps"][0]["missing"], ["n3"])
        self.ask("POST cluster/leave", status=409)
        self.ask("POST restart")

    def test_a_generator_offers_a_file_only_where_its_client_can_send_one(self):
        """swagger-typescript-api takes the first schema for the type of a body, and sends a File only in a form."""
        paths = self.serve().call("GET", "/openapi.json").json["paths"]
        bodies = paths["/api/v1/kv/{key}"]["put"]["requestBody"]["content"].values()
        self.assertEqual([each["schema"] for each in bodies if each], [{"type": "string"}])
        self.assertEqual(list(paths["/api/v1/upload/{key}"]["post"]["requestBody"]["content"]), ["multipart/form-data"])

    def test_the_manual_is_up_to_date(self):
        self.said(0, "--check", program=ROOT / "packaging/make-api-reference")


if __name__ == "__main__":
    unittest.main()
