// SPDX-License-Identifier: MIT
// Copyright (c) 2026 The Ringmaster authors

import type { Client, Key, RingError } from "./ring_client.mjs";

export interface Change {
    key: Buffer;
    /** undefined for a delete or an expiry. */
    value: Buffer | undefined;
    contentType: string | undefined;
    /** A write that replaces this one has come earlier, from a faster node. */
    superseded: boolean;
    /** As the node gives it, with dot, clock, written_ms, ttl_s and expired. */
    sibling: Record<string, any>;
}

export interface WatchOptions {
    /** "oldest" also gives the writes that the logs still have. */
    since?: "now" | "oldest";
    /** Is called when a member stops answering. */
    onOutage?: (error: RingError) => unknown;
}

/**
 * Resolves to an endless iterable of all later writes. Leaving the loop ends the watch, and so does close(). The loop
 * throws the status 410 if a log has dropped unread changes.
 */
export function watch(
    client: Client,
    prefix?: Key,
    options?: WatchOptions,
): Promise<AsyncGenerator<Change, void> & { close(): void }>;

/** Passes each write once. It forgets what it has not met for longest, and would pass such a write again. */
export class WriteFilter {
    constructor(mostBytes?: number);
    newIn(logged: Record<string, any>): Change[];
}
