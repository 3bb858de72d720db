// SPDX-License-Identifier: MIT
// Copyright (c) 2026 The Ringmaster authors

/** A string is sent as UTF-8. */
export type Key = string | Uint8Array;
/** A string is stored as UTF-8, and bytes as they are. Everything else is stored as JSON. */
export type Value = string | Uint8Array | ArrayBuffer | number | boolean | object;
export type Fields<Item> = Record<string, Item> | Iterable<readonly [Key, Item]>;

/** What get, set, put and delete return. Only a read has values. */
export interface State {
    /** None if the key is absent, several if it has siblings. */
    values: Buffer[];
    /** Throws a RingError with the status 409 if the values differ. So do text and json. */
    readonly value: Buffer | undefined;
    /** The value as text. Throws if the value is not UTF-8. */
    readonly text: string | undefined;
    /** The value, parsed; an integer beyond 53 bits is a BigInt. Throws if the value is not JSON. */
    readonly json: any;
    /** A write with it replaces what this answer has seen. */
    context: string;
    /** Only of a strict key. */
    version: number | undefined;
    /** The longest time that a value has left; undefined if one of them never expires. */
    ttlSeconds: number | undefined;
    /** The exact end of ttlSeconds, by the nodes' clocks. */
    readonly expiresMs: number | undefined;
    /** Of the newest value that has one. */
    contentType: string | undefined;
    /** One for each of the values. */
    contentTypes: (string | undefined)[];
}

export interface ClientOptions {
    /** How long a call tries the nodes in turn. Default: 15 000. */
    patienceMs?: number;
    /** The path of the authority's certificate. Default: $RINGCTL_CA, or the public authorities. */
    ca?: string;
    /** Default: $RINGCTL_TOKEN. */
    token?: string;
    user?: string;
    password?: string;
}

export interface WriteOptions {
    ttlSeconds?: number;
    contentType?: string;
}

export interface ExpiryOptions {
    ttlSeconds?: number;
    /** ttlSeconds applies only to a new key. */
    keepTtl?: boolean;
}

export interface RangeOptions {
    /** The lowest key. */
    start?: Key;
    /** The first key that is left out. */
    end?: Key;
    reverse?: boolean;
    limit?: number;
    newest?: boolean;
    r?: number;
    timeout_ms?: number;
    signal?: AbortSignal;
}

/** The names are those of the HTTP API. */
export interface BatchEntry {
    op: "get" | "put" | "delete";
    key: Key;
    value?: Value;
    content_type?: string;
    context?: string;
    idempotency_key?: string;
    if_match?: string;
    if_none_match?: "*";
    overwrite?: boolean;
    ttl_s?: number;
    expires_ms?: number;
}

export interface RequestOptions {
    body?: Value;
    headers?: Record<string, string>;
    signal?: AbortSignal;
    /** The parameters of the route. */
    [parameter: string]: unknown;
}

export class RingError extends Error {
    constructor(status: number, answer: Record<string, any>, mayExist: boolean);
    /** 0 if no node has answered. */
    status: number;
    answer: Record<string, any>;
    /** The write may have taken effect, or may still. */
    mayExist: boolean;
}

/** The first failure of a batch. */
export class BatchError extends RingError {
    constructor(results: (State | RingError)[]);
    /** The outcome of every entry. */
    results: (State | RingError)[];
}

/** The statuses after which another attempt may succeed. */
export const temporary: number[];

/** Returns the field `name` of an answer, or decodes the field `name_base64`. */
export function bytesIn(answer: Record<string, any>, name: string): Buffer;

/** A call rejects with a RingError if it fails, and with a TypeError if an argument is wrong. */
export class Client {
    /** The default of nodes is $RINGCTL_URL. A number in place of the options is patienceMs. */
    constructor(nodes?: string | Iterable<string>, options?: ClientOptions | number);
    nodes: string[];
    patienceMs: number;

    get(key: Key): Promise<State>;
    /** Replaces whatever the key holds. Text and JSON get their content types, unless another one is given. */
    set(key: Key, value: Value, options?: WriteOptions): Promise<State>;
    /**
     * Without a context, the value becomes a further sibling, or replaces that of a strict key. It has only the TTL and
     * the content type that are given, or that of JSON. A condition that fails is the status 412.
     */
    put(key: Key, value: Value, context?: string, options?: WriteOptions & { ifAbsent?: boolean }): Promise<State>;
    /** Deletes whatever the key holds. A busy counter needs that: it outdates each context. */
    delete(key: Key): Promise<State>;
    /** Deletes what the context has seen, or with null whatever the key holds. */
    delete(key: Key, context: string | null): Promise<State>;
    /**
     * Replaces the key's values by merge(values), and keeps their expiry and content type. A retry may store a value
     * twice, so merge must ignore copies.
     */
    update<Merged extends Value>(key: Key, merge: (values: Buffer[]) => Merged | Promise<Merged>): Promise<Merged>;
    /** Only for strict keys. */
    increment(key: Key, by?: number | bigint): Promise<bigint>;
    /** Returns the sum that the coordinator knows. After a RingError with mayExist, a second call may count twice. */
    addToCounter(key: Key, by?: number | bigint, options?: ExpiryOptions): Promise<bigint>;
    /** Removes, then adds. get() returns a counter, a set or a map as one value of JSON. */
    updateSet(key: Key, options: ExpiryOptions & { add?: Key | Iterable<Key>; remove?: Key | Iterable<Key> }): Promise<void>;
    /** Removes, then sets, then adds. With add, a second call may count twice, as for a counter. */
    updateMap(
        key: Key,
        options: ExpiryOptions & { set?: Fields<Key | number>; add?: Fields<number>; remove?: Key | Iterable<Key> },
    ): Promise<void>;
    /** The keys in byte order, each with what get() returns. The prefix needs an index. */
    range(prefix?: Key, options?: RangeOptions): AsyncGenerator<[Buffer, State], void>;
    keys(prefix?: Key, options?: RangeOptions): AsyncGenerator<Buffer, void>;
    count(prefix?: Key, options?: RangeOptions): Promise<number>;
    /**
     * Runs up to 1000 entries, and repeats those that fail. A batch is no transaction: after a BatchError, the other
     * entries have taken effect.
     */
    batch(entries: Iterable<BatchEntry>): Promise<State[]>;
    /** Calls any route below /api/v1/, and returns its JSON. */
    request(method: string, path: string, options?: RequestOptions): Promise<any>;
}
