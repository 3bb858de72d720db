// SPDX-License-Identifier: GPL-3.0-or-later
// A small client to copy into your program. Like ringctl, it reads RINGCTL_URL, RINGCTL_CA and RINGCTL_TOKEN.

import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

export const temporary = [0, 503, 504]; // the statuses after which another attempt may succeed

// status is 0 if no node has answered. mayExist: the write may have taken effect, or may still.
export class RingError extends Error {
    constructor(status, answer, mayExist) {
        super(JSON.stringify({ ...answer, may_exist: mayExist }));
        Object.assign(this, { status, answer, mayExist });
    }
}

// The first failure of a batch. results has the outcome of every entry.
export class BatchError extends RingError {
    constructor(results) {
        const first = results.find((each) => each instanceof RingError);
        super(first.status, first.answer, first.mayExist);
        this.results = results;
    }
}

export function bytesIn(answer, name) {
    return name in answer ? Buffer.from(answer[name]) : Buffer.from(answer[`${name}_base64`], "base64");
}

// What get, put and delete return:
// values       of a read: no Buffer if the key is absent, several if it has siblings
// context      a write with it replaces what this answer has seen
// version      only of a strict key
// ttlSeconds   the longest time that a value has left; undefined if one of them never expires
// contentType  of the newest value that has one
// contentTypes one for each of the values
function stateIn({ siblings = [], context, version }) {
    const live = siblings.filter((each) => !each.deleted);
    const ttls = live.map((each) => each.ttl_s);
    const typed = live.filter((each) => each.content_type).sort((a, b) => a.written_ms - b.written_ms);
    return {
        values: live.map((each) => bytesIn(each, "value")),
        context,
        version,
        ttlSeconds: ttls.length > 0 && ttls.every(Boolean) ? Math.max(...ttls) : undefined,
        contentType: typed.at(-1)?.content_type,
        contentTypes: live.map((each) => each.content_type),
    };
}

const isSuccess = (status, answer) => status === 200 || (status === 404 && "context" in answer); // An absent key has one too.

function failureOf(status, answer, earlier, { writes }) {
    const isFromProxy = status >= 500 && !answer.error;
    const mayExist = writes && Boolean(answer.may_exist || isFromProxy || earlier?.mayExist);
    if (earlier && !status) ({ status, answer } = earlier); // An answer says more than a dead node.
    return new RingError(status, answer, mayExist);
}

function encodedEntry(entry) {
    const encoded = entry.op === "get" ? {} : { idempotency_key: randomUUID() };
    for (const [name, value] of Object.entries(entry)) {
        if (value instanceof Uint8Array) encoded[`${name}_base64`] = Buffer.from(value).toString("base64");
        else if (value !== undefined) encoded[name] = value;
    }
    return encoded;
}

function percentEncoded(value) {
    return value instanceof Uint8Array ? Buffer.from(value).toString("hex").replace(/../g, "%$&") : encodeURIComponent(value);
}

function encodedItem(item) {
    if (item instanceof Uint8Array) return { base64: Buffer.from(item).toString("base64") };
    return Array.isArray(item) ? item.map(encodedItem) : item;
}

function jsonOf(parts) {
    const given = Object.entries(parts).filter(([, items]) => items.length > 0);
    return JSON.stringify(Object.fromEntries(given.map(encodedItem)));
}

const listed = (names = []) => (typeof names === "string" || names instanceof Uint8Array ? [names] : [...names]);
const pairsOf = (fields = {}) => (Symbol.iterator in fields ? [...fields] : Object.entries(fields));

// Only the coordinator remembers the id of such an increment, and another node may coordinate the retry.
const mayCountTwice = (path, body = "") =>
    path.startsWith("counter/") || (path.startsWith("map/") && Buffer.from(body).includes('"add"'));

// A second more than the node may take. The defaults are those of the node.
function timeoutMs(path, { wait_ms = path === "changes" ? 30_000 : 0, timeout_ms = 0 }) {
    return Number(wait_ms) + Math.max(timeout_ms, 5000) + 1000;
}

// Keys, prefixes and values are strings or Buffers.
export class Client {
    #turn = 0;
    #ca = process.env.RINGCTL_CA && readFileSync(process.env.RINGCTL_CA);

    constructor(nodes = (process.env.RINGCTL_URL ?? "http://127.0.0.1:8101").split(","), patienceMs = 15_000) {
        Object.assign(this, { nodes, patienceMs });
    }

    get(key) {
        return this.#onKey("GET", "kv", key);
    }

    // Without a context, the value becomes a further sibling, or replaces that of a strict key.
    // It has only the TTL and the content type that are given. A condition that fails is the status 412.
    put(key, value, context = "", { ttlSeconds, contentType, ifAbsent } = {}) {
        const headers = ifAbsent ? { "If-None-Match": "*" } : { "X-Ring-Context": context };
        if (contentType) headers["Content-Type"] = contentType;
        return this.#onKey("PUT", "kv", key, { body: Buffer.from(value), headers, ttl_s: ttlSeconds });
    }

    // With null, deletes whatever the key holds. A busy counter needs that: it outdates each context.
    delete(key, context) {
        if (context === null) return this.#onKey("DELETE", "kv", key, { overwrite: true });
        return this.#onKey("DELETE", "kv", key, { headers: { "X-Ring-Context": context } });
    }

    // Replaces the key's values by merge(values), and keeps their expiry and content type.
    // A retry may store a value twice, so merge must ignore copies.
    async update(key, merge) {
        for (;;) {
            const read = await this.get(key);
            const began = performance.now();
            const value = await merge(read.values);
            const ttlSeconds = read.ttlSeconds && Math.max(1, Math.ceil(read.ttlSeconds - (performance.now() - began) / 1000));
            try {
                await this.put(key, value, read.context, { ttlSeconds, contentType: read.contentType });
                return value;
            } catch (error) {
                if (error.status !== 412 || error.mayExist) throw error; // 412: a strict key has changed since the read
            }
        }
    }

    // Only for strict keys. Returns a BigInt.
    async increment(key, by = 1) {
        return BigInt((await this.#onKey("POST", "incr", key, { by })).values[0].toString());
    }

    // Returns the sum that the coordinator knows, as a BigInt. After a RingError with mayExist, a second call may count twice.
    async addToCounter(key, by = 1, { ttlSeconds } = {}) {
        // JSON.parse would round the field "sum".
        const { values, contentTypes } = await this.#onKey("POST", "counter", key, { by, ttl_s: ttlSeconds, return: "siblings" });
        return BigInt(values[contentTypes.indexOf("application/vnd.ringmaster.counter+json")].toString());
    }

    // Removes, then adds. get() returns a counter, a set or a map as one value of JSON.
    async updateSet(key, { add, remove, ttlSeconds }) {
        await this.#onKey("POST", "set", key, { body: jsonOf({ remove: listed(remove), add: listed(add) }), ttl_s: ttlSeconds });
    }

    // Removes, then sets, then adds. set and add are objects or Maps. With add, a second call may count twice, as for a counter.
    async updateMap(key, { set, add, remove, ttlSeconds }) {
        const body = jsonOf({ remove: listed(remove), set: pairsOf(set), add: pairsOf(add) });
        await this.#onKey("POST", "map", key, { body, ttl_s: ttlSeconds });
    }

    // The keys with start <= key < end in byte order, each as [key, what get() returns]. The prefix needs an index.
    // options: start, end, reverse, limit
    async *range(prefix = "", options = {}) {
        for await (const page of this.#pages({ prefix, ...options }))
            yield* page.items.map((item) => [bytesIn(item, "key"), stateIn(item)]);
    }

    async *keys(prefix = "", options = {}) {
        for await (const page of this.#pages({ prefix, ...options, keys_only: true }))
            yield* page.items.map((item) => bytesIn(item, "key"));
    }

    async count(prefix = "", options = {}) {
        let count = 0;
        for await (const page of this.#pages({ prefix, ...options, count_only: true })) count += page.count;
        return count;
    }

    // Runs up to 1000 entries such as { op: "put", key: "a", value: "1" }, and repeats those that fail.
    // A batch is no transaction: after a BatchError, the other entries have taken effect.
    async batch(entries) {
        const encoded = Array.from(entries, encodedEntry);
        const results = [];
        const pending = [...encoded.keys()];
        for (let attempts = this.#attempts(); pending.length > 0; ) {
            const { value: node, done } = await attempts.next();
            if (done) break;
            const sent = pending.splice(0);
            const answers = await this.#askBatch(node, sent.map((at) => encoded[at]));
            const advances = answers.some((answer) => answer.status === 200);
            for (const at of sent) {
                const { status, ...answer } = answers.shift();
                const writes = encoded[at].op !== "get";
                results[at] = isSuccess(status, answer) ? stateIn(answer) : failureOf(status, answer, results[at], { writes });
                // 413: others have filled the answer
                if (temporary.includes(status) || (status === 413 && !writes && advances)) pending.push(at);
            }
            if (advances) attempts = this.#attempts();
        }
        if (results.some((each) => each instanceof RingError)) throw new BatchError(results);
        return results;
    }

    // Tries the nodes in turn. All attempts of a write have one id, by which the cluster recognises a retry.
    // options: body, headers, an AbortSignal as signal, and the parameters of the route
    async request(method, path, options = {}) {
        const writes = method !== "GET";
        const headers = { ...options.headers, ...(writes && { "Idempotency-Key": randomUUID() }) };
        let failure;
        for await (const node of this.#attempts()) {
            const [status, answer] = await this.#ask(node, method, path, { ...options, headers });
            if (isSuccess(status, answer)) return answer;
            failure = failureOf(status, answer, failure, { writes });
            if (!temporary.includes(status)) break;
            if (failure.mayExist && mayCountTwice(path, options.body)) {
                this.#turn = (this.nodes.indexOf(node) + 1) % this.nodes.length; // for the next call
                break;
            }
        }
        throw failure;
    }

    // The node for each attempt, at least one, with growing pauses between them.
    async *#attempts() {
        const deadline = performance.now() + this.patienceMs;
        for (let pause = 10; ; pause = Math.min(2 * pause, 1000)) {
            const turn = this.#turn;
            yield this.nodes[turn];
            this.#turn = (turn + 1) % this.nodes.length;
            if (performance.now() >= deadline) return;
            await sleep(pause);
        }
    }

    // A short or empty page need not be the last.
    async *#pages({ limit, ...parameters }) {
        for (let left = limit ?? Infinity, cursor = ""; left !== 0 && cursor !== null; ) {
            const page = await this.request("GET", "range", { ...parameters, cursor, limit: Math.min(left, 1000) });
            yield page;
            [left, cursor] = [left - page.count, page.next_cursor];
        }
    }

    async #askBatch(node, entries) {
        const [status, answer] = await this.#ask(node, "POST", "batch", { body: JSON.stringify({ entries }) });
        return status === 200 ? answer.results : entries.map(() => ({ ...answer, status }));
    }

    async #onKey(method, route, key, options) {
        return stateIn(await this.request(method, `${route}/${percentEncoded(key)}`, options));
    }

    async #ask(node, method, path, { body, headers, signal, ...parameters }) {
        const query = Object.entries(parameters)
            .filter(([, value]) => value !== undefined)
            .map(([name, value]) => `${name}=${percentEncoded(value)}`);
        const call = { method, path: `/api/v1/${path}?${query.join("&")}`, headers };
        const url = new URL(node.includes("://") ? node : `http://${node}`);
        const isTls = url.protocol === "https:";
        const request = (isTls ? https : http).request(url, { ...call, ca: this.#ca, signal });
        if (isTls && process.env.RINGCTL_TOKEN) request.setHeader("Authorization", `Bearer ${process.env.RINGCTL_TOKEN}`);
        const timer = setTimeout(() => request.destroy(new Error("timed out")), timeoutMs(path, parameters));
        try {
            const answer = await new Promise((resolve, reject) => request.on("response", resolve).on("error", reject).end(body));
            return [answer.statusCode, await json(answer)];
        } catch (error) {
            signal?.throwIfAborted();
            return [0, { message: `${node}: ${error.message}`, may_exist: error.code !== "ECONNREFUSED" }];
        } finally {
            clearTimeout(timer);
        }
    }
}
