# SPDX-License-Identifier: GPL-3.0-or-later
"""Django's sessions, in django-redis with the manual's settings for Sentinel, go through kills, hangs and cut links.

Nobody may be locked out, and no logout may be undone. RINGMASTER_LOGIN_FAULTS sets the number of faults, and
RINGMASTER_SEED repeats their choice. Needs Debian's Python."""

import os
import random
import signal
import sys
import threading
import time
import unittest
from collections.abc import Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field

import redis
from django.conf import settings
from django.contrib.sessions.backends.base import UpdateError
from django.contrib.sessions.backends.cache import KEY_PREFIX, SessionStore
from django.core.cache import BaseCache, CacheHandler

from usage import Node, Usage, settle, wait_for

settings.configure(SECRET_KEY="of a test", DJANGO_REDIS_CONNECTION_FACTORY="django_redis.pool.SentinelConnectionFactory")

USERS = 60
FAULTS = int(os.environ.get("RINGMASTER_LOGIN_FAULTS", 6))
SOCKET_TIMEOUT = 2
LOGIN_SECONDS = 3600


def web_server(name: str, sentinels: Sequence[tuple[str, int]]) -> BaseCache:
    """django-redis keeps one pool for each URL, so the name gives each server its own."""
    at_once = redis.retry.Retry(redis.backoff.NoBackoff(), 0)
    options = {"SENTINELS": sentinels, "SOCKET_TIMEOUT": SOCKET_TIMEOUT,
               "SENTINEL_KWARGS": {"socket_timeout": SOCKET_TIMEOUT, "retry": at_once}}
    return CacheHandler({"default": {"BACKEND": "django_redis.cache.RedisCache", "OPTIONS": options,
                                     "LOCATION": f"redis://ringmaster/0?client_name={name}"}})["default"]


def session_in(server: BaseCache, key: str | None = None) -> SessionStore:
    session = SessionStore(key)
    session._cache = server  # Django's settings can name only one cache for a process
    return session


@dataclass
class Shop:
    tabs: ThreadPoolExecutor
    servers: list[BaseCache] = field(default_factory=list)
    closed: threading.Event = field(default_factory=threading.Event)
    logouts: list[str] = field(default_factory=list)  # the sessions whose logout was acknowledged
    problems: list[str] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)  # after which a user has tried again


class User:
    """Sends each request to any web server, and tries again after an error."""

    def __init__(self, shop: Shop, name: str, seed: float) -> None:
        self.shop, self.name, self.random = shop, name, random.Random(seed)
        self.key: str | None = None  # of the acknowledged login
        self.is_leaving = False
        self.served = 0

    def run(self) -> None:
        while not self.shop.closed.wait(self.random.uniform(0, 0.4)):
            server = self.random.choice(self.shop.servers)
            try:
                if not self.key:
                    self.log_in(server)
                elif self.is_leaving:
                    self.log_out(server, self.key)
                else:
                    self.open_page(server, self.key)
                self.served += 1
            except UpdateError:
                self.lock_out("the login vanished while a page was open")
            except redis.RedisError as error:
                self.shop.errors.append(str(error))
                if "CONFLICT" in str(error):
                    self.lock_out(str(error))

    def lock_out(self, why: str) -> None:
        self.shop.problems.append(f"{self.name} is locked out of {self.key}: {why}")
        self.key, self.is_leaving = None, False

    def log_in(self, server: BaseCache) -> None:
        session = session_in(server)
        session.create()
        session["user"] = self.name
        session.save()
        self.key = session.session_key

    def open_page(self, server: BaseCache, key: str) -> None:
        session = session_in(server, key)
        if session.get("user") != self.name:
            # Django takes any error for an empty session. This read raises it.
            if (server.get(KEY_PREFIX + key) or {}).get("user") != self.name:
                self.lock_out("the login is lost")
            return
        if self.random.random() < 0.2:
            session["cart"] = self.random.random()
            session.save()
        elif not server.touch(KEY_PREFIX + key, LOGIN_SECONDS):
            return self.lock_out("the login cannot be renewed")
        self.is_leaving = self.random.random() < 0.15

    def log_out(self, server: BaseCache, key: str) -> None:
        """Another tab renews the login at the same moment. Nobody waits for that."""
        self.shop.tabs.submit(self.random.choice(self.shop.servers).touch, KEY_PREFIX + key, LOGIN_SECONDS)
        session_in(server, key).flush()
        self.shop.logouts.append(key)
        self.key, self.is_leaving = None, False


class Logins(Usage):
    def setUp(self) -> None:
        super().setUp()
        seed = int(os.environ.get("RINGMASTER_SEED", random.randrange(2**32)))
        print(f"RINGMASTER_SEED={seed}", file=sys.stderr)
        self.random = random.Random(seed)
        self.nodes = self.cluster()
        self.shop = Shop(self.enterContext(ThreadPoolExecutor(USERS)))
        self.start_web_servers(0)
        self.users = [User(self.shop, f"user{number}", self.random.random()) for number in range(USERS)]
        threads = self.enterContext(ThreadPoolExecutor(USERS))
        self.addCleanup(self.shop.closed.set)
        self.running: list[Future[None]] = [threads.submit(user.run) for user in self.users]

    def start_web_servers(self, generation: int) -> None:
        """A client stays with the node to which it has failed over. New ones spread over all nodes again."""
        addresses = [node.redis for node in self.nodes]
        retired, self.shop.servers = self.shop.servers, [
            web_server(f"web{generation}-{first}", addresses[first:] + addresses[:first]) for first in range(len(addresses))]
        for server in retired:
            server.client.get_client().connection_pool.disconnect(inuse_connections=False)

    def serve_everybody(self, at_least_seconds: float = 0) -> None:
        goals, until = [user.served + 3 for user in self.users], time.monotonic() + at_least_seconds

        def is_done() -> bool:
            for ended in filter(Future.done, self.running):
                ended.result()
            return time.monotonic() >= until and all(user.served >= goal for user, goal in zip(self.users, goals))

        wait_for("every user is served", is_done)

    def kill(self, victim: Node) -> None:
        victim.stop(signal.SIGKILL)
        self.serve_everybody()
        victim.start(self.nodes)

    def hang(self, victim: Node) -> None:
        assert victim.process
        victim.process.send_signal(signal.SIGSTOP)
        self.serve_everybody(SOCKET_TIMEOUT * self.random.uniform(1.5, 4))
        victim.process.send_signal(signal.SIGCONT)

    def cut_links(self, victim: Node) -> None:
        others = [node for node in self.nodes if node is not victim]
        self.cut(victim, self.random.sample(others, self.random.randint(1, len(others))))
        self.serve_everybody(SOCKET_TIMEOUT * self.random.uniform(1.5, 4))
        self.cut(victim, [])

    def check_sessions(self, logouts: Sequence[str], users: Sequence[User] = ()) -> None:
        """Reads through each node. The users must have stopped."""
        logins = [user.key for user in users if user.key and not user.is_leaving]
        keys = [*logouts, *logins]
        problems = {}
        for node in self.nodes:
            with redis.Redis(*node.redis, socket_timeout=60) as client:
                reads = client.pipeline(transaction=False)
                for key in keys:
                    reads.get(str(self.shop.servers[0].make_key(KEY_PREFIX + key)))
                for key, found in zip(keys, reads.execute(raise_on_error=False)):
                    if isinstance(found, Exception):
                        problems[key] = f"{key} cannot be read: {found}"
                    elif (found is not None) != (key in logins):
                        problems[key] = f"the login {key} is lost" if key in logins else f"the logout of {key} is undone"
        self.shop.problems.extend(problems.values())

    def test_nobody_is_locked_out_and_no_logout_is_undone(self) -> None:
        checked = 0
        self.serve_everybody()
        for number in range(1, FAULTS + 1):
            fault, victim = (self.cut_links, self.kill, self.hang)[number % 3], self.random.choice(self.nodes)
            fault(victim)
            settle(self.nodes)
            self.start_web_servers(number)
            self.serve_everybody()
            logouts = self.shop.logouts[checked:]
            checked += len(logouts)
            self.check_sessions(logouts)
            print(f"{number}: {fault.__name__} {victim.name}; so far {sum(user.served for user in self.users)} requests, "
                  f"{checked} logouts, {len(self.shop.errors)} errors, {len(self.shop.problems)} problems", file=sys.stderr)
        self.shop.closed.set()
        for user in self.running:
            user.result()
        self.check_sessions(self.shop.logouts, self.users)
        if self.shop.problems:
            self.fail("\n".join(sorted(set(self.shop.problems))))
        self.assertGreater(checked, FAULTS)
        self.assertTrue(self.shop.errors, "no user has met a fault")


if __name__ == "__main__":
    unittest.main()
