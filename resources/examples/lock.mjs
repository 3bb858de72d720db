#!/usr/bin/env node
// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a command while it holds a lock on a strict key. The command gets $FENCING_TOKEN.
//
// The lease is renewed. If that fails, the command is stopped before the lease can end. But a holder can pause for longer
// than its lease, so whatever the lock protects must refuse a token below the last one.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { commandLine } from "./command_line.mjs";
import { Client } from "./ring_client.mjs";

const [renewAt, terminateAt, killAt] = [1 / 3, 0.8, 0.9]; // parts of the lease

class Lease {
    #client = new Client();
    #context = "";
    #began = -Infinity;
    #released = false;
    #renewal;

    constructor(key, ttlSeconds) {
        Object.assign(this, { key, ttlSeconds });
    }

    // The part of the lease that is over. From 1 on, another client may hold the lock.
    get used() {
        return (performance.now() - this.#began) / 1000 / this.ttlSeconds;
    }

    // Waits for the lock, and renews it until release().
    async acquire() {
        if ((await this.#client.get(this.key)).version === undefined)
            throw new Error(`${this.key} is not strict, so it has no fencing numbers. See: ringctl strict add`);
        // After a late answer, renew before the command starts.
        do {
            try {
                this.token = await this.#write(this.#client);
            } catch (error) {
                if (error.status !== 412) throw error;
                this.#context = "";
                await sleep(100);
            }
        } while (this.used >= terminateAt / 2);
        this.#renewal = this.#renew();
    }

    async release() {
        this.#released = true;
        await Promise.race([this.#renewal, sleep(this.#client.patienceMs)]); // A renewal under way changes the context.
        try {
            await this.#client.delete(this.key, this.#context);
        } catch (error) {
            if (error.status !== 412) throw error;
            throw new Error("The lease has ended before the command. Another client may have held the lock meanwhile.", { cause: error });
        }
    }

    async #renew() {
        const client = new Client(this.#client.nodes, this.ttlSeconds * 1000);
        try {
            while (!this.#released) await (this.used < renewAt ? sleep(20) : this.#write(client));
        } catch (error) {
            console.error(error.message);
            if (error.status === 412) this.#began = -Infinity;
        }
    }

    async #write(client) {
        const began = performance.now(); // The lease may begin with the first attempt.
        const options = { ttlSeconds: this.ttlSeconds, ifAbsent: !this.#context };
        const held = await client.put(this.key, `${hostname()}:${process.pid}`, this.#context, options);
        [this.#context, this.#began] = [held.context, began];
        return held.version;
    }
}

// Returns the exit code, or undefined if the command had to be stopped. Its own session lets signals reach its children.
async function run(program, words, lease) {
    const command = spawn(program, words, { stdio: "inherit", env: { ...process.env, FENCING_TOKEN: lease.token }, detached: true });
    await once(command, "spawn");
    // If this program is killed, the pipe closes, and the guard kills the command.
    const guard = spawn("sh", ["-c", `read _ || kill -KILL -${command.pid}`], { detached: true });
    const hasEnded = () => (command.exitCode ?? command.signalCode) !== null;

    function send(signal) {
        try {
            process.kill(-command.pid, signal);
        } catch (error) {
            if (error.code !== "ESRCH") throw error;
        }
    }

    async function endsBefore(part) {
        while (!hasEnded() && lease.used < part) await sleep(20);
        return hasEnded();
    }

    for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, send);
    process.on("SIGTSTP", () => {}); // Ctrl+Z would pause only the renewals.
    const isInTime = await endsBefore(terminateAt);
    if (!isInTime) {
        send("SIGTERM");
        await endsBefore(killAt);
        send("SIGKILL");
    }
    guard.kill();
    return isInTime ? (command.exitCode ?? 1) : undefined;
}

const usage = "lock.mjs [--ttl SECONDS] KEY -- COMMAND...";
const [{ ttl }, key, program, ...words] = commandLine(usage, { ttl: { type: "string", default: "30" } }, 2, Infinity);
const lease = new Lease(key, ttl);
await lease.acquire();
const code = await run(program, words, lease).catch(async (error) => {
    await lease.release();
    throw error;
});
if (code === undefined) throw new Error("The lease could not be renewed, so the command was stopped.");
await lease.release();
process.exit(code);
