// SPDX-License-Identifier: GPL-3.0-or-later
// A small client to copy into your program. Like ringctl, it reads RINGCTL_URL, RINGCTL_CA and RINGCTL_TOKEN.

import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

// status is 0 if no node has answered. mayExist: the write may have taken effect, or may still.
export class RingError extends Error {
    constructor(status, answer, mayExist) {
        super(JSON.stringify({ ...answer, may_exist: mayExist }));
        Object.assign(this, { status, answer, mayExist });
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
    };
}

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

    delete(key, context) {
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

    // Tries the nodes in turn. All attempts of a write have one id, by which the cluster recognises a retry.
    async request(method, path, { body, headers, ...parameters } = {}) {
        const query = Object.entries(parameters)
            .filter(([, value]) => value !== undefined)
            .map(([name, value]) => `${name}=${encodeURIComponent(value)}`);
        const call = { method, path: `/api/v1/${path}?${query.join("&")}`, headers: { ...headers } };
        if (method !== "GET") call.headers["Idempotency-Key"] = randomUUID();
        const deadline = performance.now() + this.patienceMs;
        for (let pause = 10, mayExist = false, failure; ; pause = Math.min(2 * pause, 1000)) {
            const turn = this.#turn;
            const [status, answer] = await this.#ask(this.nodes[turn], call, body);
            if (status === 200 || (status === 404 && "context" in answer)) return answer; // An absent key has a context too.
            mayExist ||= method !== "GET" && answer.may_exist === true;
            if (status || !failure) failure = [status, answer]; // An answer says more than a dead node.
            if (![0, 503, 504].includes(status) || performance.now() > deadline) throw new RingError(...failure, mayExist);
            this.#turn = (turn + 1) % this.nodes.length;
            await sleep(pause);
        }
    }

    async #onKey(method, route, key, options) {
        return stateIn(await this.request(method, `${route}/${encodeURIComponent(key)}`, options));
    }

    async #ask(node, call, body) {
        const url = new URL(node.includes("://") ? node : `http://${node}`);
        const isTls = url.protocol === "https:";
        const signal = AbortSignal.timeout(6000); // A node gives up after 5 s.
        const request = (isTls ? https : http).request(url, { ...call, ca: this.#ca, signal });
        if (isTls && process.env.RINGCTL_TOKEN) request.setHeader("Authorization", `Bearer ${process.env.RINGCTL_TOKEN}`);
        try {
            const answer = await new Promise((resolve, reject) => request.on("response", resolve).on("error", reject).end(body));
            return [answer.statusCode, await json(answer)];
        } catch (error) {
            return [0, { message: `${node}: ${error.message}`, may_exist: error.code !== "ECONNREFUSED" }];
        }
    }
}
