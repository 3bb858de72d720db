// SPDX-License-Identifier: MIT
// Copyright (c) 2026 The Ringmaster authors
// The client of a Ringmaster cluster. ring_client.d.mts has the types, and says what each call does.
// Programs also copy this file, so it must import nothing but the modules of Node.js.

import { randomUUID } from "node:crypto";
import { addAbortListener, once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { json } from "node:stream/consumers";
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { types } from "node:util";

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

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

// value, text and json are not enumerable, so that printing or copying a state decodes nothing.
function withValue(state) {
    // The context would replace the values that are not shown.
    const value = () => {
        if (state.values.every((each) => each.equals(state.values[0]))) return state.values[0];
        throw new RingError(409, { error: "conflict", message: "The key has siblings. Merge its values, as update does." }, false);
    };
    return Object.defineProperties(state, {
        value: { get: value },
        text: { get: () => state.value && utf8.decode(state.value) },
        json: { get: () => state.value && JSON.parse(state.text, exactInteger) },
    });
}

// A reviver for JSON.parse, which by itself rounds an integer beyond 53 bits.
const exactInteger = (_name, item, { source }) =>
    (typeof item === "number" && !Number.isSafeInteger(item) && /^-?\d+$/.test(source) ? BigInt(source) : item);

function stateIn({ siblings = [], context, version }) {
    const live = siblings.filter((each) => !each.deleted && !each.overwritten);
    const ttls = live.map((each) => each.ttl_s);
    const isChosen = (each) => each.content_type !== "application/x-www-form-urlencoded"; // curl's default
    const typed = live.filter((each) => each.content_type).sort((a, b) => isChosen(a) - isChosen(b) || a.written_ms - b.written_ms);
    const state = {
        values: live.map((each) => bytesIn(each, "value")),
        context,
        version,
        ttlSeconds: ttls.length > 0 && ttls.every(Boolean) ? Math.max(...ttls) : undefined,
        contentType: typed.at(-1)?.content_type,
        contentTypes: live.map((each) => each.content_type),
    };
    const expiresMs = state.ttlSeconds && Math.max(...live.map((each) => each.expires_ms));
    Object.defineProperty(state, "expiresMs", { value: expiresMs });
    return withValue(state);
}

const isSuccess = (status, answer) => status === 200 || (status === 404 && "context" in answer); // An absent key has one too.

function failureOf(status, answer, earlier, { writes }) {
    const isFromProxy = status >= 500 && !answer.error;
    const mayExist = writes && Boolean(answer.may_exist || isFromProxy || earlier?.mayExist);
    if (earlier && !status) ({ status, answer } = earlier); // An answer says more than a dead node.
    return new RingError(status, answer, mayExist);
}

// Arguments. Each of these functions returns its argument as it is sent, or throws a TypeError.

const isGiven = (given) => given !== undefined && given !== null;
const isBinary = (given) => types.isUint8Array(given) || types.isAnyArrayBuffer(given);
const isIterable = (given) => typeof given?.[Symbol.iterator] === "function";
const kindOf = (given) => Object.prototype.toString.call(given).slice("[object ".length, -1);
const refusal = (name, wanted, given) => new TypeError(`${name} must be ${wanted}, not this ${kindOf(given)}.`);
const optional = (check, name, given) => (isGiven(given) ? check(name, given) : undefined);
const asGiven = (_, given) => given;

function checkNoMore(further) {
    if (further.length > 0) throw new TypeError("The call has more arguments than it takes.");
}

function asText(name, given) {
    if (typeof given !== "string") throw refusal(name, "a string", given);
    if (/\p{Surrogate}/u.test(given)) throw new TypeError(`${name} has half of a surrogate pair, which UTF-8 cannot hold.`);
    return given;
}

function asBytesOrText(name, given) {
    if (isBinary(given)) return Buffer.from(given);
    if (typeof given !== "string") throw refusal(name, "a string or a Buffer", given);
    return asText(name, given);
}

const asKey = (name, given) => asBytesOrText(name, Number.isFinite(given) || typeof given === "bigint" ? `${given}` : given);

// Also takes digits, as they come from a command line.
function asWhole(name, given) {
    if (Number.isSafeInteger(given) || typeof given === "bigint") return given;
    if (typeof given === "string" && /^-?[0-9]+$/.test(given)) return given;
    throw refusal(name, "a safe integer or a BigInt", given);
}

function asSafeInteger(name, given) {
    const number = Number(asWhole(name, given));
    if (!Number.isSafeInteger(number)) throw refusal(name, "below 2 ** 53", given);
    return number;
}

function asFlag(name, given) {
    if (![true, false, 1, 0].includes(given)) throw refusal(name, "true or false", given);
    return Boolean(given);
}

function asHeader(name, given) {
    if (!/^[\t -~]*$/.test(asText(name, given))) throw new TypeError(`${name} must be printable ASCII.`);
    return given;
}

// checks has a function for each known option. The result lacks the options that are null or undefined.
function asOptions(name, given, checks) {
    if (kindOf(given) !== "Object") throw refusal(name, "an object", given);
    const unknown = Object.keys(given).find((each) => !Object.hasOwn(checks, each) && given[each] !== undefined);
    if (unknown !== undefined) throw new TypeError(`${name} has no "${unknown}". It takes: ${Object.keys(checks).join(", ")}.`);
    const known = Object.entries(checks).filter(([each]) => isGiven(given[each]));
    return Object.fromEntries(known.map(([each, check]) => [each, check(each, given[each])]));
}

// A replacer for JSON.stringify, which by itself turns a Map into {} and NaN into null.
function keptByJson(name, item) {
    if (typeof item === "bigint") return JSON.rawJSON(`${item}`);
    const isDropped = item === undefined && !Array.isArray(this); // an absent property
    const isKept = ["Object", "Array", "String", "Boolean", "Null"].includes(kindOf(item)) || Number.isFinite(item);
    const isInvalidDate = item === null && types.isDate(this[name]);
    if ((!isKept && !isDropped) || isBinary(this[name]) || isInvalidDate)
        throw new TypeError(`JSON cannot hold this ${kindOf(this[name])}${name && ` at "${name}"`}.`);
    return item;
}

// Returns the bytes of a value, and the content type of JSON if the value has become JSON.
function bodyOf(value) {
    if (isBinary(value) || typeof value === "string") return [Buffer.from(asBytesOrText("value", value))];
    if (!isGiven(value)) throw refusal("value", "a string, a Buffer, an object, an array, a number or a boolean", value);
    return [Buffer.from(JSON.stringify(value, keptByJson)), "application/json"];
}

const entryFields = {
    op: asHeader, key: asKey, key_base64: asHeader, value: asGiven, value_base64: asHeader, content_type: asHeader,
    context: asHeader, idempotency_key: asHeader, if_match: asHeader, if_none_match: asHeader, overwrite: asFlag,
    ttl_s: asSafeInteger, expires_ms: asSafeInteger,
};

function encodedEntry(entry) {
    const given = asOptions("An entry", entry, entryFields);
    if (!["get", "put", "delete"].includes(given.op)) throw new TypeError('The op of an entry must be "get", "put" or "delete".');
    if (isGiven(given.value)) {
        const [body, ownType] = bodyOf(given.value);
        given.value = isBinary(given.value) ? body : body.toString();
        given.content_type ??= ownType;
    }
    const encoded = given.op === "get" ? {} : { idempotency_key: randomUUID() };
    for (const [name, value] of Object.entries(given)) {
        if (isBinary(value)) encoded[`${name}_base64`] = value.toString("base64");
        else encoded[name] = value;
    }
    return encoded;
}

function percentEncoded(name, given) {
    const value = asKey(name, typeof given === "boolean" ? `${given}` : given);
    return isBinary(value) ? value.toString("hex").replace(/../g, "%$&") : encodeURIComponent(value);
}

// A member or a field. A read shows one that is not UTF-8 as { base64 }, so that form is taken too.
function asItem(name, given) {
    if (kindOf(given) === "Object" && Object.keys(given).join() === "base64") return given;
    const item = asBytesOrText(name, given);
    return isBinary(item) ? { base64: item.toString("base64") } : item;
}

function asItems(name, given) {
    const items = typeof given === "string" || isBinary(given) ? [given] : given;
    if (!isIterable(items)) throw refusal(name, "a string, a Buffer or a list of them", given);
    return Array.from(items, (item) => asItem(`An item of ${name}`, item));
}

const asFieldValue = (name, given) => (["number", "bigint"].includes(typeof given) ? asSafeInteger : asItem)(name, given);

const asPairsOf = (check) => (name, given) => {
    if (!isIterable(given) && kindOf(given) !== "Object") throw refusal(name, "an object or a Map", given);
    return Array.from(isIterable(given) ? given : Object.entries(given), (pair) => {
        if (!Array.isArray(pair) || pair.length !== 2) throw refusal(name, "an object or a Map", given);
        return [asItem(`A name in ${name}`, pair[0]), check(`A value in ${name}`, pair[1])];
    });
};

const jsonOf = (parts) => JSON.stringify(Object.fromEntries(Object.entries(parts).filter(([, items]) => items?.length > 0)));

const writeOptions = { ttlSeconds: asWhole, contentType: asHeader };
const expiryOptions = { ttlSeconds: asWhole, keepTtl: asFlag };
const expiryOf = ({ ttlSeconds, keepTtl }) => ({ ttl_s: ttlSeconds, keep_ttl: keepTtl || undefined });
const rangeOptions = {
    prefix: asKey, start: asKey, end: asKey, reverse: asFlag, newest: asFlag, r: asWhole, timeout_ms: asWhole,
    limit: (name, given) => (given === Infinity ? given : asSafeInteger(name, given)), signal: asGiven, headers: asGiven,
};

function asPatience(name, given) {
    if (typeof given !== "number" || Number.isNaN(given)) throw refusal(name, "a number", given);
    return given;
}

function asAddresses(nodes, { needsTls }) {
    const listed = typeof nodes === "string" ? nodes.split(",") : nodes;
    if (!isIterable(listed)) throw refusal("nodes", "a list of addresses", nodes);
    const given = Array.from(listed, (node) => asText("An address", node).trim()).filter(Boolean);
    const addresses = given.map((node) => (needsTls && !node.includes("://") ? `https://${node}` : node));
    for (const { protocol, host } of addresses.map(urlOf)) {
        if (!agents[protocol]) throw new TypeError("An address must be HOST:PORT, http://HOST:PORT or https://HOST:PORT.");
        if (needsTls && protocol !== "https:") throw new TypeError(`ca, token and user need TLS, but ${host} is not https.`);
    }
    if (addresses.length === 0) throw new TypeError("nodes must have an address.");
    return addresses;
}

function authorizationOf({ token, user, password }) {
    if (user === undefined) {
        if (password !== undefined) throw new TypeError("A password needs a user.");
        return token === undefined ? undefined : `Bearer ${token}`;
    }
    if (token !== undefined || password === undefined) throw new TypeError("Give either a token, or a user and a password.");
    return `Basic ${Buffer.from(`${user}:${password}`).toString("base64")}`;
}

// Connections

// All clients share them. An idle connection does not keep the process alive. A node closes one after 75 s, and a proxy
// may do so earlier.
const mostAtOnce = { calls: 64, polls: 128 }; // for each node. Long polls count apart, so they hold up no other call.
const keeping = { keepAlive: true, timeout: 30_000, maxFreeSockets: mostAtOnce.calls };
const agents = { "http:": new http.Agent(keeping), "https:": new https.Agent(keeping) };

const urlOf = (node) => new URL(node.includes("://") ? node : `http://${node}`);

// Resolves when the request can be sent: a new connection stands, or the event loop has looked for the end of a kept one.
async function connected(request) {
    const [socket] = await once(request, "socket");
    if (request.reusedSocket) {
        await nextTurn();
        await nextTurn(); // Only now has the loop surely polled.
    } else if (socket.encrypted || socket.connecting) {
        await once(socket, socket.encrypted ? "secureConnect" : "connect");
    }
}

// Returns the status and the answer, or the status 0 without an answer. Sends a write at most once.
async function exchange(node, call, body, mostMs) {
    const url = urlOf(node);
    const request = (url.protocol === "https:" ? https : http).request(url, { ...call, agent: agents[url.protocol] });
    const response = new Promise((resolve, reject) => request.on("response", resolve).on("error", reject));
    const timer = setTimeout(() => request.destroy(new Error("timed out")), mostMs);
    let isSent = false;
    try {
        await Promise.race([connected(request), response]);
        isSent = true;
        request.end(body);
        const answer = await response;
        return [answer.statusCode, await json(answer)];
    } catch (error) {
        request.destroy();
        call.signal?.throwIfAborted();
        const isStale = request.reusedSocket && ["ECONNRESET", "EPIPE"].includes(error.code);
        if (isStale && (!isSent || call.method === "GET")) return exchange(node, call, body, mostMs);
        return [0, { message: `${node}: ${error.message}`, may_exist: isSent }];
    } finally {
        clearTimeout(timer);
    }
}

// The calls of one kind to one node. Those beyond the limit wait in order, and their timeouts begin when they are sent.
class Lane {
    static #busy = new Map();
    #name;
    #most;
    #running = 0;
    #waiting = new Set(); // of functions that take true to send the call, and false to send it elsewhere
    #order = this.#waiting.values(); // A new iterator would have to skip all deleted entries.
    #failuresInRow = 0;
    #servedAt = 0;

    static of(node, kind) {
        const name = `${kind} ${urlOf(node).origin}`;
        return Lane.#busy.getOrInsertComputed(name, () => new Lane(name, mostAtOnce[kind]));
    }

    constructor(name, most) {
        [this.#name, this.#most] = [name, most];
    }

    // Returns what send() does. attempt.excusedMs becomes the time for which the call has waited behind calls that were served.
    async run(attempt, signal, send) {
        signal?.throwIfAborted();
        if (this.#running < this.#most) {
            ++this.#running;
        } else {
            const since = performance.now();
            const isAdmitted = await this.#turn(signal);
            attempt.excusedMs = Math.max(0, this.#servedAt - since);
            if (!isAdmitted) return [0, { message: `${attempt.node}: not sent, because the calls before it have failed` }];
        }
        try {
            const outcome = await send();
            this.#note(outcome[0]);
            return outcome;
        } finally {
            if (this.#waiting.size > 0) this.#wakeNext(true);
            else if (--this.#running === 0) Lane.#busy.delete(this.#name);
        }
    }

    #turn(signal) {
        const { promise, resolve, reject } = Promise.withResolvers();
        const listener = signal && addAbortListener(signal, () => this.#waiting.delete(resolve) && reject(signal.reason));
        this.#waiting.add(resolve);
        return promise.finally(() => listener?.[Symbol.dispose]());
    }

    // A silent node, or one that refuses everything, must not cost each waiting call a timeout of its own.
    #note(status) {
        if (!temporary.includes(status)) [this.#failuresInRow, this.#servedAt] = [0, performance.now()];
        else if (++this.#failuresInRow >= this.#most || status === 0) while (this.#waiting.size > 0) this.#wakeNext(false);
    }

    #wakeNext(isAdmitted) {
        const wake = this.#order.next().value;
        this.#waiting.delete(wake);
        wake(isAdmitted);
    }
}

// Only the coordinator remembers the id of such an increment, and another node may coordinate the retry.
const mayCountTwice = (path, body = "") =>
    path.startsWith("counter/") || (path.startsWith("map/") && Buffer.from(body).includes('"add"'));

export class Client {
    #turn = 0;
    #ca;
    #authorization;

    constructor(nodes = process.env.RINGCTL_URL ?? "http://127.0.0.1:8101", options = {}, ...further) {
        checkNoMore(further);
        const checks = { patienceMs: asPatience, ca: asText, token: asHeader, user: asText, password: asText };
        const given = asOptions("options", typeof options === "number" ? { patienceMs: options } : options, checks);
        this.#authorization = authorizationOf(given);
        this.nodes = asAddresses(nodes, { needsTls: Boolean(given.ca || this.#authorization) });
        this.patienceMs = given.patienceMs ?? 15_000;
        const caFile = given.ca || process.env.RINGCTL_CA;
        this.#ca = caFile ? readFileSync(caFile, "utf8") : undefined;
    }

    async get(key, ...further) {
        checkNoMore(further);
        return this.#onKey("GET", "kv", key);
    }

    async set(key, value, options = {}, ...further) {
        checkNoMore(further);
        const [body, ownType = typeof value === "string" ? "text/plain; charset=utf-8" : undefined] = bodyOf(value);
        const { ttlSeconds, contentType } = asOptions("options", options, writeOptions);
        const headers = contentType || ownType ? { "Content-Type": contentType || ownType } : {};
        return this.#onKey("PUT", "kv", key, { body, headers, ttl_s: ttlSeconds, overwrite: true });
    }

    async put(key, value, context = "", options = {}, ...further) {
        checkNoMore(further);
        const [body, ownType] = bodyOf(value);
        const seen = optional(asHeader, "context", context) ?? "";
        const { ttlSeconds, contentType, ifAbsent } = asOptions("options", options, { ...writeOptions, ifAbsent: asFlag });
        const headers = ifAbsent ? { "If-None-Match": "*" } : { "X-Ring-Context": seen };
        if (contentType || ownType) headers["Content-Type"] = contentType || ownType;
        return this.#onKey("PUT", "kv", key, { body, headers, ttl_s: ttlSeconds });
    }

    // A context that is given as undefined is a slip, and must not delete what the caller has not seen.
    async delete(key, context, ...further) {
        checkNoMore(further);
        if (arguments.length < 2 || context === null) return this.#onKey("DELETE", "kv", key, { overwrite: true });
        return this.#onKey("DELETE", "kv", key, { headers: { "X-Ring-Context": asHeader("context", context) } });
    }

    async update(key, merge, ...further) {
        checkNoMore(further);
        if (typeof merge !== "function") throw refusal("merge", "a function", merge);
        for (;;) {
            const read = await this.get(key);
            const began = performance.now();
            const value = await merge(read.values);
            const ttlSeconds = read.ttlSeconds && Math.max(1, Math.ceil(read.ttlSeconds - (performance.now() - began) / 1000));
            // A value that has become JSON keeps only a content type of JSON.
            const keepsType = isBinary(value) || typeof value === "string" || read.contentType?.includes("json");
            const [body, ownType] = bodyOf(value);
            const oldType = isBinary(value) ? read.contentType : read.contentType?.split("; content-encoding=")[0]; // text is not compressed
            const contentType = (keepsType && oldType) || ownType;
            const headers = { "X-Ring-Context": read.context };
            if (contentType) headers["Content-Type"] = contentType;
            // ttlSeconds is rounded up, so each update would prolong it.
            if (read.expiresMs) headers["X-Ring-Expires-Ms"] = String(read.expiresMs);
            try {
                await this.#onKey("PUT", "kv", key, { body, headers, ttl_s: ttlSeconds });
                return value;
            } catch (error) {
                if (error.status !== 412 || error.mayExist) throw error; // 412: a strict key has changed since the read
            }
        }
    }

    async increment(key, by = 1, ...further) {
        checkNoMore(further);
        return BigInt((await this.#onKey("POST", "incr", key, { by: asWhole("by", by) })).values[0].toString());
    }

    async addToCounter(key, by = 1, options = {}, ...further) {
        checkNoMore(further);
        const parameters = { by: asWhole("by", by), ...expiryOf(asOptions("options", options, expiryOptions)) };
        // JSON.parse would round the field "sum".
        const { values, contentTypes } = await this.#onKey("POST", "counter", key, { ...parameters, return: "siblings" });
        return BigInt(values[contentTypes.indexOf("application/vnd.ringmaster.counter+json")].toString());
    }

    async updateSet(key, options, ...further) {
        checkNoMore(further);
        const { add, remove, ...expiry } = asOptions("options", options, { add: asItems, remove: asItems, ...expiryOptions });
        await this.#onKey("POST", "set", key, { body: jsonOf({ remove, add }), ...expiryOf(expiry) });
    }

    async updateMap(key, options, ...further) {
        checkNoMore(further);
        const checks = { set: asPairsOf(asFieldValue), add: asPairsOf(asSafeInteger), remove: asItems, ...expiryOptions };
        const { set, add, remove, ...expiry } = asOptions("options", options, checks);
        await this.#onKey("POST", "map", key, { body: jsonOf({ remove, set, add }), ...expiryOf(expiry) });
    }

    async *range(prefix = "", options = {}, ...further) {
        checkNoMore(further);
        for await (const page of this.#pages(prefix, options))
            yield* page.items.map((item) => [bytesIn(item, "key"), stateIn(item)]);
    }

    async *keys(prefix = "", options = {}, ...further) {
        checkNoMore(further);
        for await (const page of this.#pages(prefix, options, { keys_only: true }))
            yield* page.items.map((item) => bytesIn(item, "key"));
    }

    async count(prefix = "", options = {}, ...further) {
        checkNoMore(further);
        let count = 0;
        for await (const page of this.#pages(prefix, options, { count_only: true })) count += page.count;
        return count;
    }

    async batch(entries, ...further) {
        checkNoMore(further);
        if (!isIterable(entries)) throw refusal("entries", "a list", entries);
        const encoded = Array.from(entries, encodedEntry);
        const results = [];
        const pending = [...encoded.keys()];
        for (let attempts = this.#attempts(); pending.length > 0; ) {
            const { value: attempt, done } = await attempts.next();
            if (done) break;
            const sent = pending.splice(0);
            const answers = await this.#askBatch(attempt, sent.map((at) => encoded[at]));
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

    // All attempts of a write have one id, by which the cluster recognises a retry.
    async request(method, path, options = {}, ...further) {
        checkNoMore(further);
        asHeader("method", method);
        asHeader("path", path);
        if (kindOf(options) !== "Object") throw refusal("options", "an object", options);
        const body = isGiven(options.body) ? bodyOf(options.body)[0] : undefined;
        const writes = method !== "GET";
        const hasId = Object.keys(options.headers ?? {}).some((name) => name.toLowerCase() === "idempotency-key");
        const takesId = writes && !path.startsWith("ttl/") && !isGiven(options.keep_ttl);
        const headers = { ...options.headers, ...(takesId && !hasId && { "Idempotency-Key": randomUUID() }) };
        let failure;
        for await (const attempt of this.#attempts()) {
            const [status, answer] = await this.#ask(attempt, method, path, { ...options, body, headers });
            if (isSuccess(status, answer)) return answer;
            failure = failureOf(status, answer, failure, { writes });
            if (!temporary.includes(status)) break;
            if (failure.mayExist && mayCountTwice(path, body)) {
                this.#turn = (this.nodes.indexOf(attempt.node) + 1) % this.nodes.length; // for the next call
                break;
            }
        }
        throw failure;
    }

    // For ring_watch.mjs: a client of other nodes, with the same credentials.
    _withNodes(nodes, patienceMs) {
        const other = new Client(this.nodes, patienceMs);
        other.nodes = nodes;
        other.#ca = this.#ca;
        other.#authorization = this.#authorization;
        return other;
    }

    // The node for each attempt, at least one, with growing pauses between them.
    async *#attempts() {
        let deadline = performance.now() + this.patienceMs;
        for (let pause = 10; ; pause = Math.min(2 * pause, 1000)) {
            const turn = this.#turn;
            const attempt = { node: this.nodes[turn], excusedMs: 0 };
            yield attempt;
            deadline += attempt.excusedMs;
            this.#turn = (turn + 1) % this.nodes.length;
            if (performance.now() >= deadline) return;
            await sleep(pause);
        }
    }

    // A short or empty page need not be the last.
    async *#pages(prefix, options, form = {}) {
        const { limit, ...given } = asOptions("options", options, rangeOptions);
        const parameters = { prefix: asKey("prefix", prefix), ...given, ...form };
        for (let left = limit ?? Infinity, cursor = ""; left !== 0 && cursor !== null; ) {
            const page = await this.request("GET", "range", { ...parameters, cursor, limit: Math.min(left, 1000) });
            yield page;
            [left, cursor] = [left - page.count, page.next_cursor];
        }
    }

    async #askBatch(attempt, entries) {
        const [status, answer] = await this.#ask(attempt, "POST", "batch", { body: JSON.stringify({ entries }) });
        return status === 200 ? answer.results : entries.map(() => ({ ...answer, status }));
    }

    async #onKey(method, route, key, options) {
        return stateIn(await this.request(method, `${route}/${percentEncoded("key", asKey("key", key))}`, options));
    }

    async #ask(attempt, method, path, { body, headers, signal, ...parameters }) {
        const { node } = attempt;
        const query = Object.entries(parameters)
            .filter(([, value]) => value !== undefined)
            .map(([name, value]) => `${name}=${percentEncoded(name, value)}`);
        const call = { method, path: `/api/v1/${path}?${query.join("&")}`, headers, signal, ca: this.#ca };
        const authorization = this.#authorization ?? (process.env.RINGCTL_TOKEN && `Bearer ${process.env.RINGCTL_TOKEN}`);
        if (authorization && urlOf(node).protocol === "https:") call.headers = { ...headers, Authorization: authorization };
        // The timeout is a second more than the node may take. The defaults are those of the node.
        const { wait_ms = path === "changes" ? 30_000 : 0, timeout_ms = 0 } = parameters;
        const mostMs = Number(wait_ms) + Math.max(timeout_ms, 5000) + 1000;
        return Lane.of(node, wait_ms > 0 ? "polls" : "calls").run(attempt, signal, () => exchange(node, call, body, mostMs));
    }
}
