# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends requests to a node, and notes facts about its answers."""

import json
import re
import socket
import urllib.parse
from collections.abc import Callable

from facts import Facts
from processes import WAIT_SECONDS, Answer, Json, Node

PLACEHOLDER = re.compile(r"\{(\w+)\}")
HEADERS = ("Allow", "Retry-After", "X-Correlation-Id", "ETag", "Content-Security-Policy", "X-Content-Type-Options")


class Probe:
    def __init__(self, node: Node, facts: Facts) -> None:
        self.node, self.facts = node, facts

    def __call__(self, request: str, body: Json = None, headers: dict[str, str] | None = None, **values: object) -> Answer:
        """`request` is a method and a route, with a query. `values` fill in the {placeholders}."""
        method, target = request.split()
        path = PLACEHOLDER.sub(lambda match: urllib.parse.quote(str(values[match[1]]), safe="%:"), target)
        answer = self.node.call(method, path, body, headers)
        route, _, query = target.partition("?")
        subject = f"{method} {route} {answer.status}"
        kind = answer.headers.get_content_type()
        self.facts.add(f"{subject} {kind if answer.body else 'without a body'}")
        self.facts.update(f"{subject} header {name}" for name in HEADERS if name in answer.headers)
        if answer.status == 200:
            # A node refuses parameters and fields that it does not know.
            self.facts.update(f"{method} {route} takes ?{pair.partition('=')[0]}" for pair in query.split("&") if pair)
            if isinstance(body, dict):
                self.facts.add_fields(f"{method} {route} takes", body)
        if kind == "application/json" and answer.body:
            self.facts.add_fields(subject, answer.json)
            if answer.status >= 400 and route.startswith("/api/"):
                self.facts.add(f"{subject} error {answer.json['error']}")
        return answer

    def form(self, request: str, **fields: str) -> Answer:
        return self(request, urllib.parse.urlencode(fields).encode(), {"Content-Type": "application/x-www-form-urlencoded"})

    def metrics(self) -> None:
        text = self("GET /metrics").body.decode()
        self.facts.update(f"metric {name} {kind}" for name, kind in re.findall(r"^# TYPE (\S+) (\S+)", text, re.MULTILINE))
        for name, labels in re.findall(r"^(\w+)\{(.*)\} ", text, re.MULTILINE):
            self.facts.update(f"metric {name} label {label}" for label in re.findall(r'(\w+)="(?:[^"\\]|\\.)*"', labels))

    def events(self, query: str, cause: Callable[[], object], *awaited: str) -> None:
        """Opens the WebSocket of events, calls `cause`, and reads until each awaited type has come."""
        host, port = self.node.http.split(":")
        link = socket.create_connection((host, int(port)), timeout=WAIT_SECONDS)
        if self.node.as_root:
            link = self.node.as_root.wrap_socket(link, server_hostname=host)
        with link, link.makefile("rb") as frames:
            link.sendall(f"GET /api/v1/events{query} HTTP/1.1\r\nHost: {self.node.http}\r\nUpgrade: websocket\r\n"
                         "Connection: Upgrade\r\nSec-WebSocket-Version: 13\r\n"
                         "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n".encode())
            self.facts.add(f"WS /api/v1/events{query} {frames.readline().split()[1].decode()}")
            while frames.readline().strip():
                pass
            cause()
            missing = set(awaited)
            # The statistics come once a second, so they measure the time.
            seconds = 0
            while missing and seconds < WAIT_SECONDS:
                head, size = frames.read(2)
                payload = frames.read(size if size < 126 else int.from_bytes(frames.read(2 if size == 126 else 8)))
                if head == 0x81:  # a whole message of text
                    event = json.loads(payload)
                    seconds += event["type"] == "stats"
                    if event["type"] in awaited:
                        self.facts.add_fields(f"event {event['type']}", event)
                        missing.discard(event["type"])
