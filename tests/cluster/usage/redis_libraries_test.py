# SPDX-License-Identifier: GPL-3.0-or-later
"""Python's libraries and redis-cli do their ordinary jobs, with their default settings. Needs Debian's Python."""

import unittest

import flask
import flask_caching
import limits
import redis
from django.conf import settings
from django.core.cache import CacheHandler

from usage import Usage, wait_for

settings.configure()


class OnOrdinaryKeys(Usage):
    options = ()

    def setUp(self):
        super().setUp()
        self.urls = ["redis://%s:%d" % node.redis for node in self.cluster(*self.options)]

    def check_many(self, store, load):
        with self.assertRaisesRegex(redis.ResponseError, "one key"):
            store({"a": 1, "b": 2})

    def test_redis_py(self):
        one, two, _ = (self.enterContext(redis.from_url(url)) for url in self.urls)
        self.assertEqual(one.pipeline().incr("n").expire("n", 600).execute(), [1, True])

        def double(pipe):
            number = int(pipe.get("n"))
            pipe.multi()
            pipe.set("n", 2 * number)

        two.transaction(double, "n")
        self.assertEqual(one.get("n"), b"2")
        with one.lock("lock", timeout=100) as lock:
            self.assertFalse(two.lock("lock").acquire(blocking=False))
            lock.extend(500)
            self.assertGreater(two.ttl("lock"), 500)
            lock.reacquire()
            self.assertLessEqual(two.ttl("lock"), 100)
        self.assertTrue(two.lock("lock").acquire(blocking=False))
        self.assertEqual(one.pipeline().hset("h", mapping={"f": "v"}).expire("h", 600).execute(), [1, True])
        self.assertEqual((dict(two.hscan_iter("h")), one.sadd("tags", "a"), two.smembers("tags")), ({b"f": b"v"}, 1, {b"a"}))
        with self.assertRaisesRegex(redis.ResponseError, "no lists"):
            one.lpush("l", "v")

    def test_django_redis(self):
        cache = CacheHandler({"default": {"BACKEND": "django_redis.cache.RedisCache", "LOCATION": self.urls[0]}})["default"]
        self.assertEqual((cache.add("n", 1), cache.add("n", 5), cache.incr("n", 2), cache.decr("n")), (True, False, 3, 2))
        self.assertEqual(cache.get_or_set("page", {"x": [1]}), {"x": [1]})
        self.assertEqual((cache.touch("page", 900), cache.ttl("page") > 800, cache.persist("page")), (True, True, True))
        with cache.lock("lock"):
            self.assertEqual(cache.delete_pattern("pa*"), 1)
        self.assertEqual(cache.get_many(["n", "page"]), {"n": 2})
        self.check_many(cache.set_many, cache.get_many)
        cache.clear()
        self.assertIsNone(cache.get("n"))

    def test_flask_caching(self):
        cache = flask_caching.Cache(flask.Flask("shop"), config={"CACHE_TYPE": "RedisCache", "CACHE_REDIS_URL": self.urls[0]})
        numbers = iter(range(1, 9))
        slow = cache.memoize()(lambda: next(numbers))
        self.assertEqual([slow(), slow(), cache.delete_memoized(slow), slow()], [1, 1, None, 2])
        cache.set_many({"a": 1, "b": 2})
        self.assertEqual((cache.add("a", 5), cache.add("c", 3), cache.get_many("a", "b", "c")), (False, True, [1, 2, 3]))
        cache.clear()
        self.assertEqual(cache.get_many("a", "b", "c"), [None] * 3)

    def test_limits(self):
        storages = [limits.storage.storage_from_string(url) for url in self.urls]
        windows = list(map(limits.strategies.FixedWindowRateLimiter, storages))
        hourly, brief = limits.parse("2/hour"), limits.parse("1/second")
        self.assertEqual([window.hit(hourly, "ann") for window in windows], [True, True, False])
        windows[0].clear(hourly, "ann")
        self.assertEqual((windows[1].hit(hourly, "ann"), windows[1].hit(brief, "ann")), (True, True))
        wait_for("the window ends although it is hit", lambda: windows[2].hit(brief, "ann"))
        with self.assertRaisesRegex(redis.ResponseError, "no lists"):
            limits.strategies.MovingWindowRateLimiter(storages[0]).hit(hourly, "bob")

    def test_redis_cli(self):
        self.box.ctl("put", "fruit", "quince")
        self.assertRegex(self.said(0, "-u", self.urls[0], "--bigkeys", program="/usr/bin/redis-cli"), "fruit.* 6 bytes")
        output = self.box.folder / "stat"
        self.box.spawn(["stdbuf", "-oL", "redis-cli", "-u", self.urls[0], "--stat"], output)
        self.await_text(output, "(+0)")
        self.assertRegex(output.read_text(), r"\n[01] +[\d.]+M +\d+ +0 +\d+ \(\+0\) +\d")


class OnStrictKeysOneByOne(OnOrdinaryKeys):
    options = "--strict", "", "--redis-multi", "key-by-key"

    def check_many(self, store, load):
        store({"a": 1, "b": 2})
        self.assertEqual(load(["a", "b"]), {"a": 1, "b": 2})


if __name__ == "__main__":
    unittest.main()
