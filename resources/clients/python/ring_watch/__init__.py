# SPDX-License-Identifier: MIT
# Copyright (c) 2026 The Ringmaster authors
"""Follows the writes of a cluster. A node logs only its own keys, so a watch reads every member and drops the copies."""

import queue
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from typing import Any

from ring_client import TEMPORARY, Client, Key, RingError, bytes_in

POLL_MS = 4000
PAUSE_S = 1  # between two lists of the members, and two attempts to reach a member


@dataclass
class Change:
    key: bytes
    value: bytes | None  # None for a delete or an expiry
    content_type: str | None
    superseded: bool  # a write that replaces this one has come earlier, from a faster node
    sibling: dict[str, Any]  # as the node gives it, with dot, clock, written_ms, ttl_s and expired


@contextmanager
def watch(client: Client, prefix: Key = "", *, since: str = "now",
          on_outage: Callable[[RingError], object] = lambda error: None) -> Iterator[Iterator[Change]]:
    """Gives an endless iterator of all writes after the start of the block, or with since="oldest" of all logged ones.

    It calls on_outage when a member stops answering, and raises the status 410 if a log has dropped unread changes."""
    if since not in ("now", "oldest"):
        raise ValueError('since must be "now" or "oldest".')
    if not isinstance(client, Client) or not isinstance(prefix, (str, bytes, bytearray, type(None))) or not callable(on_outage):
        raise TypeError("watch takes a Client, a prefix as str or bytes, and a function as on_outage.")
    with closing(_Logs(client, prefix)) as logs:
        logs.start(since)
        seen = WriteFilter()
        yield (change for logged in logs.read(on_outage) for change in seen.new_in(logged))


MERGING_TYPES = {f"application/vnd.ringmaster.{kind}+json" for kind in ("counter", "set", "map")}


class WriteFilter:
    """Passes each write once. It forgets what it has not met for longest, and would pass such a write again."""

    def __init__(self, most_bytes: int = 64 << 20) -> None:
        self._most_bytes, self._recent_bytes = most_bytes, 0
        # For each passed write, 1. For each key and actor, the largest counter that a passed write has seen, and the
        # largest sum of a clock with that counter.
        self._recent: dict[bytes, tuple[int, int]] = {}
        self._older: dict[bytes, tuple[int, int]] = {}

    def new_in(self, logged: dict[str, Any]) -> list[Change]:
        key, changes = bytes_in(logged, "key"), []
        for sibling in reversed(logged["siblings"]):  # A node lists the newest first.
            clock = sibling.get("clock", {})
            # A counter, a set or a map keeps its dot when a replica joins it with another, but its clock grows.
            joined = sum(clock.values()) if sibling.get("content_type") in MERGING_TYPES else 0
            if self._raise_to((1, 0), f"{sibling['dot']}@{sibling['written_ms']}#{joined}", key) == (0, 0):
                parts = clock.items() if joined else [sibling["dot"].split(":")]
                superseded = all((int(counter), joined) < self._raise_to((0, 0), actor, key) for actor, counter in parts)
                changes.append(Change(key=key, value=None if sibling.get("deleted") else bytes_in(sibling, "value"),
                                      content_type=sibling.get("content_type"), sibling=sibling, superseded=superseded))
        for change in changes:  # Only now, because a clock also covers the older siblings of its own actor.
            clock = change.sibling.get("clock", {})
            for actor, counter in clock.items():
                self._raise_to((counter, sum(clock.values())), actor, key)
        return changes

    def _raise_to(self, numbers: tuple[int, int], name: str, key: bytes) -> tuple[int, int]:
        """Returns the numbers that were remembered before, or zeros."""
        entry = f"{name} ".encode() + key
        before = self._recent.get(entry, self._older.get(entry, (0, 0)))
        if self._recent_bytes >= self._most_bytes / 2:
            self._older, self._recent, self._recent_bytes = self._recent, {}, 0
        if entry not in self._recent:
            self._recent_bytes += len(entry) + 96
        self._recent[entry] = max(before, numbers)
        return before


def _is_temporary(error: Exception) -> bool:
    return isinstance(error, RingError) and error.status in TEMPORARY


class _Logs:
    """Polls each member's log in a thread. A thread holds one page, and waits until the reader wants it."""

    def __init__(self, client: Client, prefix: Key) -> None:
        self._client, self._prefix = client, prefix
        self._given = {node if "://" in node else f"http://{node}" for node in client.nodes}
        self._scheme = "https" if any(node.startswith("https:") for node in client.nodes) else "http"
        self._members = {url: url for url in self._given}  # name: URL. Without a list of members, the URL is the name.
        self._threads: dict[str, threading.Thread] = {}
        self._pages: queue.Queue[Any] = queue.Queue(1)  # lists of changes, and errors
        self._closed = threading.Event()

    def start(self, since: str) -> None:
        self._ask(self._client)  # Fails if the cluster is down, or refuses this user.
        is_listed = self._list_members()
        with ThreadPoolExecutor(len(self._members)) as pool:
            for name, token in zip(self._members, pool.map(lambda name: self._first_token(name, since), self._members)):
                self._threads[name] = self._spawn(self._follow, name, token)
        if is_listed:
            self._spawn(self._follow_new_members)

    def read(self, on_outage: Callable[[RingError], object]) -> Iterator[Any]:
        while not self._closed.is_set():
            try:
                page = self._pages.get(timeout=PAUSE_S)
            except queue.Empty:
                continue
            if isinstance(page, list):
                yield from page
            elif _is_temporary(page):
                on_outage(page)
            else:
                raise page

    def close(self) -> None:
        self._closed.set()

    def _list_members(self) -> bool:
        """Returns False for a user with grants alone, who may not list them."""
        client = self._client._with_nodes([*self._client.nodes, *self._members.values()], self._client.patience_s)
        try:
            members = client.request("GET", "members")["members"]
        except RingError as error:
            if error.status != 403:
                raise
            return False
        self._members = {each["name"]: f"{self._scheme}://{each['http']}" for each in members
                         if each["reachable"] or each["state"] not in ("LEFT", "REMOVED")}
        return True

    def _follow_new_members(self) -> None:
        while not self._closed.wait(PAUSE_S):
            with suppress(RingError):  # The threads of the logs report it.
                self._list_members()
            self._threads = {name: thread for name, thread in self._threads.items() if thread.is_alive()}
            for name in self._members.keys() - self._threads.keys():
                self._threads[name] = self._spawn(self._follow, name, "oldest")

    def _first_token(self, name: str, since: str) -> str:
        if since == "now":
            with suppress(RingError):
                return self._find(name)[1]
        return "oldest"  # A silent member may store writes before a request reaches it.

    def _find(self, name: str) -> tuple[Client, str]:
        """Returns a client of this member alone, and the end of its log. A container may answer only at a given URL."""
        announced = self._members.get(name, "")
        failure = RingError(0, {"message": f"{name} does not answer at {announced}."}, False)
        for url in filter(None, [announced] if announced in self._given else [*self._given, announced]):
            node = self._client._with_nodes([url], patience_s=0)
            try:
                page = self._ask(node)
                if name in (url, page["node"]):
                    return node, page["token"]
            except RingError as error:
                if url == announced:
                    failure = error
        raise failure

    def _follow(self, name: str, token: str) -> None:
        node, is_silent = None, False
        while not self._closed.is_set() and (node or name in self._members):
            try:
                node = node or self._find(name)[0]
                page = self._ask(node, token, POLL_MS)
                if self._is_from(name, node, page):
                    self._hand_over(page["changes"])
                    token, is_silent = page["token"], False
                    continue
            except RingError as error:
                if (not node or self._is_from(name, node, error.answer)) and not (is_silent and _is_temporary(error)):
                    self._hand_over(error)
                    is_silent = True
            node = None
            self._closed.wait(PAUSE_S)

    def _is_from(self, name: str, node: Client, answer: dict[str, Any]) -> bool:
        """If another member has answered, the URL is that of a load balancer, and is not tried again."""
        if name in (*node.nodes, answer.get("node", name)):
            return True
        self._given.discard(node.nodes[0])
        return False

    def _ask(self, client: Client, since: str = "now", wait_ms: int = 0) -> Any:
        return client.request("GET", "changes", prefix=self._prefix, since=since, wait_ms=wait_ms)

    def _hand_over(self, page: object) -> None:
        while not self._closed.is_set():
            with suppress(queue.Full):
                return self._pages.put(page, timeout=PAUSE_S)

    def _spawn(self, work: Callable[..., None], *arguments: str) -> threading.Thread:
        def run() -> None:
            try:
                work(*arguments)
            except Exception as error:
                self._hand_over(error)

        thread = threading.Thread(target=run, daemon=True)
        thread.start()
        return thread
