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

// get, put and delete return { values, context, version }:
// values   of a read: no Buffer if the key is absent, several if it has siblings
// context  a write with it replaces what this answer has seen
// version  only of a strict key
export class Client {
    #turn = 0;
    #ca = process.env.RINGCTL_CA && readFileSync(process.env.RINGCTL_CA);

    constructor(nodes = (process.env.RINGCTL_URL ?? "http://127.0.0.1:8101").split(","), patienceMs = 15_000) {
        Object.assign(this, { nodes, patienceMs });
    }

    get(key) {
        return this.#onKey("GET", "kv", key);
    }

    // Without a context, the value becomes a further sibling. A condition that fails is the status 412.
    put(key, value, context = "", { ttlSeconds, ifAbsent } = {}) {
        const headers = ifAbsent ? { "If-None-Match": "*" } : { "X-Ring-Context": context };
        return this.#onKey("PUT", "kv", key, { body: Buffer.from(value), headers, ttl_s: ttlSeconds });
    }

    delete(key, context) {
        return this.#onKey("DELETE", "kv", key, { headers: { "X-Ring-Context": context } });
    }

    // Replaces the key's values by merge(values). A retry may store a value twice, so merge must ignore copies.
    async update(key, merge) {
        for (;;) {
            const { values, context } = await this.get(key);
            const value = await merge(values);
            try {
                await this.put(key, value, context);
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
        const { siblings = [], context, version } = await this.request(method, `${route}/${encodeURIComponent(key)}`, options);
        return { values: siblings.filter((each) => !each.deleted).map((each) => bytesIn(each, "value")), context, version };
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
