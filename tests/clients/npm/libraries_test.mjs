// SPDX-License-Identifier: GPL-3.0-or-later
// Each library does its ordinary job with its default settings, through two nodes.

import { deepEqual, equal, match, ok } from "node:assert/strict";
import { once } from "node:events";
import test from "node:test";
import KeyvRedis from "@keyv/redis";
import { createCache } from "cache-manager";
import { RedisStore as SessionStore } from "connect-redis";
import express from "express";
import { rateLimit } from "express-rate-limit";
import session from "express-session";
import Redis from "ioredis";
import Keyv from "keyv";
import { RedisStore as LimitStore } from "rate-limit-redis";
import { RateLimiterRedis } from "rate-limiter-flexible";
import { createClient } from "redis";
import Redlock from "redlock";

const urls = process.env.REDIS_URLS.split(",").slice(0, 2);

async function connect(t, open, close) {
    const clients = await Promise.all(urls.map(open));
    t.after(() => Promise.all(clients.map((client) => client[close]())));
    return clients;
}
const nodeRedis = (t) => connect(t, (url) => createClient({ url }).connect(), "close");
const ioredis = (t) => connect(t, (url) => new Redis(url), "quit");
const keyv = (t) => connect(t, (url) => new Keyv(new KeyvRedis(url)), "disconnect");

async function serve(t, ...handlers) {
    const server = express().use(...handlers).listen(0, "127.0.0.1");
    t.after(() => server.close());
    await once(server, "listening");
    return `http://127.0.0.1:${server.address().port}`;
}

test("node-redis", async (t) => {
    const [one, two] = await nodeRedis(t);
    deepEqual(await one.multi().incr("visits").expire("visits", 600).exec(), [1, 1]);
    deepEqual([await two.getDel("visits"), await one.exists("visits")], ["1", 0]);
});

test("ioredis loses no INCR", async (t) => {
    const clients = await ioredis(t);
    const sums = await Promise.all(Array.from({ length: 400 }, (_, i) => clients[i % 2].incr("n")));
    deepEqual([new Set(sums).size, await clients[0].get("n")], [400, "400"]);
});

test("connect-redis", async (t) => {
    const [client, other] = await nodeRedis(t);
    const store = new SessionStore({ client });
    const url = await serve(t, session({ store, secret: "test", resave: false, saveUninitialized: false }),
        (request, answer) => answer.send((request.session.user ??= request.query.user) ?? "nobody"));
    const login = await fetch(`${url}/?user=ann`);
    await login.text();
    const visit = async () => (await fetch(url, { headers: { cookie: login.headers.get("set-cookie") } })).text();
    const [id] = await store.ids();
    await other.expire(`sess:${id}`, 100);
    equal(await visit(), "ann");
    ok((await other.ttl(`sess:${id}`)) > 100);
    await store.destroy(id);
    equal(await visit(), "nobody");
});

test("keyv", async (t) => {
    const [one, two] = await keyv(t);
    await one.set("a", { x: 1 }, 60_000);
    await one.set("b", 2);
    deepEqual([await two.get(["a", "b"]), await two.delete("a"), await one.has("a")], [[{ x: 1 }, 2], true, false]);
    await two.clear();
    equal(await one.get("b"), undefined);
    const errors = [];
    one.on("error", (error) => errors.push(error));
    await one.setMany([{ key: "a", value: 1 }, { key: "b", value: 2 }]);
    if (!process.env.KEY_BY_KEY) return match(errors.join(), /CROSSSLOT/);
    deepEqual([await two.get(["a", "b"]), await two.deleteMany(["a", "b"]), await one.hasMany(["a", "b"])], [[1, 2], true, [false, false]]);
});

test("cache-manager", async (t) => {
    const [one, two] = (await keyv(t)).map((store) => createCache({ stores: [store] }));
    deepEqual([await one.wrap("price", () => 10, 60_000), await two.wrap("price", () => 11)], [10, 10]);
    await two.del("price");
    equal(await one.wrap("price", () => 12), 12);
});

test("rate-limiter-flexible", async (t) => {
    const limiters = (await ioredis(t)).map((storeClient) => new RateLimiterRedis({ storeClient, points: 5, duration: 600 }));
    const calls = await Promise.allSettled(Array.from({ length: 20 }, (_, i) => limiters[i % 2].consume("ann")));
    equal(calls.filter((call) => call.status === "fulfilled").length, 5);
    equal((await limiters[0].get("ann")).consumedPoints, 20);
});

test("rate-limit-redis", async (t) => {
    const servers = await Promise.all((await nodeRedis(t)).map((client) => serve(t,
        rateLimit({ limit: 3, store: new LimitStore({ sendCommand: (...words) => client.sendCommand(words) }) }),
        (_, answer) => answer.end())));
    const answers = await Promise.all([...servers, ...servers].map((url) => fetch(url)));
    deepEqual(answers.map((answer) => answer.status).sort(), [200, 200, 200, 429]);
});

test("redlock has one holder in each of 60 races", async (t) => {
    const locks = (await ioredis(t)).map((client) => new Redlock([client]));
    await Promise.all(Array.from({ length: 60 }, async (_, race) => {
        const tries = await Promise.allSettled(locks.map((lock) => lock.lock(`lock${race}`, 120_000)));
        const held = tries.flatMap((each) => each.value ?? []);
        equal(held.length, 1);
        await (await held[0].extend(120_000)).unlock();
        await (await locks[race % 2].lock(`lock${race}`, 120_000)).unlock();
    }));
});
