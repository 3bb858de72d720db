#!/usr/bin/env node
// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a command while it holds a lock on a strict key. The command gets $FENCING_TOKEN.
//
// A holder can pause for longer than its lease. So whatever the lock protects must refuse a token below the last one.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { commandLine } from "./command_line.mjs";
import { Client } from "./ring_client.mjs";

async function acquire(client, key, ttlSeconds) {
    if ((await client.get(key)).version === undefined)
        throw new Error(`${key} is not strict, so it could get two holders. See: ringctl strict add`);
    for (;;) {
        try {
            return await client.put(key, `${hostname()}:${process.pid}`, "", { ttlSeconds, ifAbsent: true });
        } catch (error) {
            if (error.status !== 412) throw error;
        }
        await sleep(100);
    }
}

async function release(client, key, held) {
    try {
        await client.delete(key, held.context);
    } catch (error) {
        if (error.status !== 412) throw error;
        throw new Error("The lease has ended before the command. Another client may have held the lock meanwhile.");
    }
}

const usage = "lock.mjs [--ttl SECONDS] KEY -- COMMAND...";
const [{ ttl }, key, program, ...words] = commandLine(usage, { ttl: { type: "string", default: "30" } }, 2, Infinity);
const client = new Client();
const held = await acquire(client, key, ttl);
try {
    const command = spawn(program, words, { stdio: "inherit", env: { ...process.env, FENCING_TOKEN: held.version } });
    process.exitCode = (await once(command, "exit"))[0] ?? 1;
} finally {
    await release(client, key, held);
}
