// SPDX-License-Identifier: MIT
// Copyright (c) 2026 The Ringmaster authors
// Follows the writes of a cluster. A node logs only its own keys, so a watch reads every member and drops the copies.

import { setMaxListeners } from "node:events";
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { Client, RingError, bytesIn, temporary } from "./ring_client.mjs";

const pollMs = 4000;
const pauseMs = 1000; // between two lists of the members, and two attempts to reach a member

// ring_watch.d.mts says what a watch and a change are.
export async function watch(client, prefix = "", options = {}, ...further) {
    const { since = "now", onOutage = () => {}, ...unknown } = options;
    if (typeof options !== "object" || Object.keys(unknown).length + further.length > 0)
        throw new TypeError("watch takes only the options since and onOutage.");
    const isPrefix = ["string", "number"].includes(typeof prefix) || prefix instanceof Uint8Array;
    if (!(client instanceof Client) || !isPrefix || typeof onOutage !== "function")
        throw new TypeError("watch takes a Client, a prefix as a string or a Buffer, and a function as onOutage.");
    if (!["now", "oldest"].includes(since)) throw new TypeError('since must be "now" or "oldest".');
    const logs = new Logs(client, prefix);
    await logs.start(since);
    async function* changes() {
        const seen = new WriteFilter();
        try {
            for await (const logged of logs.read(onOutage)) yield* seen.newIn(logged);
        } finally {
            logs.close();
        }
    }
    return Object.assign(changes(), { close: () => logs.close() });
}

const MERGING_TYPE = /^application\/vnd\.ringmaster\.(counter|set|map)\+json$/;
const sumOf = (clock) => Object.values(clock).reduce((sum, counter) => sum + counter, 0);
const isLess = (one, other) => (one[0] - other[0] || one[1] - other[1]) < 0;

// Passes each write once. It forgets what it has not met for longest, and would pass such a write again.
export class WriteFilter {
    // For each passed write, 1. For each key and actor, the largest counter that a passed write has seen, and the
    // largest sum of a clock with that counter.
    #recent = new Map();
    #older = new Map();
    #recentBytes = 0;
    #mostBytes;

    constructor(mostBytes = 64 << 20) {
        this.#mostBytes = mostBytes;
    }

    newIn(logged) {
        const key = bytesIn(logged, "key");
        const oldestFirst = [...logged.siblings].reverse();
        const changes = [];
        for (const sibling of oldestFirst) {
            // A counter, a set or a map keeps its dot when a replica joins it with another, but its clock grows.
            const joined = MERGING_TYPE.test(sibling.content_type) ? sumOf(sibling.clock) : 0;
            if (this.#raiseTo([1, 0], `${sibling.dot}@${sibling.written_ms}#${joined}`, key)[0]) continue;
            const parts = joined ? Object.entries(sibling.clock) : [sibling.dot.split(":")];
            const value = sibling.deleted ? undefined : bytesIn(sibling, "value");
            const superseded = parts.every(([actor, counter]) => isLess([Number(counter), joined], this.#raiseTo([0, 0], actor, key)));
            changes.push({ key, value, contentType: sibling.content_type, superseded, sibling });
        }
        // Only now, because a clock also covers the older siblings of its own actor.
        for (const clock of changes.map((each) => each.sibling.clock ?? {}))
            for (const [actor, counter] of Object.entries(clock)) this.#raiseTo([counter, sumOf(clock)], actor, key);
        return changes;
    }

    // Returns the two numbers that were remembered before, or zeros.
    #raiseTo(numbers, name, key) {
        const entry = [name, key.toString("latin1")].join(" ");
        const before = this.#recent.get(entry) ?? this.#older.get(entry) ?? [0, 0];
        if (this.#recentBytes >= this.#mostBytes / 2) [this.#older, this.#recent, this.#recentBytes] = [this.#recent, new Map(), 0];
        if (!this.#recent.has(entry)) this.#recentBytes += entry.length + 96;
        this.#recent.set(entry, isLess(before, numbers) ? numbers : before);
        return before;
    }
}

// Polls each member's log in a loop. A loop holds one page, and waits until the reader wants it.
class Logs {
    #client;
    #prefix;
    #given;
    #members; // name: URL. Without a list of members, the URL is the name.
    #followed = new Set();
    #pages = new PassThrough({ objectMode: true, highWaterMark: 1 }); // lists of changes, and errors
    #closer = new AbortController();
    #closed = this.#closer.signal;

    constructor(client, prefix) {
        [this.#client, this.#prefix] = [client, prefix];
        this.#given = new Set(client.nodes.map((node) => (node.includes("://") ? node : `http://${node}`)));
        this.#members = new Map(this.#given.entries());
        setMaxListeners(Infinity, this.#closed);
    }

    async start(since) {
        await this.#ask(this.#client); // Fails if the cluster is down, or refuses this user.
        const isListed = await this.#listMembers();
        const begin = async (name) => void this.#follow(name, await this.#firstToken(name, since));
        await Promise.all([...this.#members.keys()].map(begin));
        if (isListed) this.#followNewMembers();
    }

    async *read(onOutage) {
        for await (const page of this.#pages) {
            if (Array.isArray(page)) yield* page;
            else if (temporary.includes(page.status)) onOutage(page);
            else throw page;
        }
    }

    close() {
        this.#closer.abort();
        this.#pages.end();
    }

    // Returns false for a user with grants alone, who may not list them.
    async #listMembers() {
        const client = this.#client._withNodes([...this.#client.nodes, ...this.#members.values()], this.#client.patienceMs);
        const scheme = this.#client.nodes.some((node) => node.startsWith("https:")) ? "https" : "http";
        try {
            const { members } = await client.request("GET", "members", { signal: this.#closed });
            const present = members.filter((each) => each.reachable || !["LEFT", "REMOVED"].includes(each.state));
            this.#members = new Map(present.map((each) => [each.name, `${scheme}://${each.http}`]));
            return true;
        } catch (error) {
            if (error.status !== 403) throw error;
            return false;
        }
    }

    async #followNewMembers() {
        while (await this.#pause()) {
            await this.#listMembers().catch(() => {}); // The loops of the logs report it.
            for (const name of this.#members.keys()) if (!this.#followed.has(name)) this.#follow(name, "oldest");
        }
    }

    async #firstToken(name, since) {
        const found = since === "now" ? await this.#find(name).catch(() => {}) : undefined;
        return found?.token ?? "oldest"; // A silent member may store writes before a request reaches it.
    }

    // Returns a client of this member alone, and the end of its log. A container may answer only at a given URL.
    async #find(name) {
        const announced = this.#members.get(name);
        let failure = new RingError(0, { message: `${name} does not answer at ${announced}.` }, false);
        for (const url of this.#given.has(announced) ? [announced] : [...this.#given, announced]) {
            const node = this.#client._withNodes([url], 0);
            try {
                const page = await this.#ask(node);
                if ([url, page.node].includes(name)) return { node, token: page.token };
            } catch (error) {
                if (url === announced) failure = error;
            }
        }
        throw failure;
    }

    async #follow(name, token) {
        this.#followed.add(name);
        for (let node, isSilent = false; !this.#closed.aborted && (node || this.#members.has(name)); ) {
            try {
                node ??= (await this.#find(name)).node;
                const page = await this.#ask(node, token, pollMs);
                if (this.#isFrom(name, node, page)) {
                    await this.#handOver(page.changes);
                    [token, isSilent] = [page.token, false];
                    continue;
                }
            } catch (error) {
                if ((!node || this.#isFrom(name, node, error.answer)) && !(isSilent && temporary.includes(error.status))) {
                    await this.#handOver(error);
                    isSilent = true;
                }
            }
            node = undefined;
            await this.#pause();
        }
        this.#followed.delete(name);
    }

    // If another member has answered, the URL is that of a load balancer, and is not tried again.
    #isFrom(name, node, answer) {
        if ([...node.nodes, answer?.node ?? name].includes(name)) return true;
        this.#given.delete(node.nodes[0]);
        return false;
    }

    #ask(client, since = "now", waitMs = 0) {
        return client.request("GET", "changes", { prefix: this.#prefix, since, wait_ms: waitMs, signal: this.#closed });
    }

    async #handOver(page) {
        if (!this.#closed.aborted) await new Promise((resolve) => this.#pages.write(page, resolve));
    }

    // Resolves to false if the watch is closed.
    #pause() {
        return sleep(pauseMs, true, { signal: this.#closed }).catch(() => false);
    }
}
