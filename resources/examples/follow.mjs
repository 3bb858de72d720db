#!/usr/bin/env node
// SPDX-License-Identifier: GPL-3.0-or-later
// Prints each write as a line of JSON. A node logs only its own keys, so RINGCTL_URL must name every member.

import { commandLine } from "./command_line.mjs";
import { Client, bytesIn } from "./ring_client.mjs";

const rememberedWrites = 100_000;
const seen = new Set(); // Each replica reports a write, with the same dot.

function show(change) {
    const key = bytesIn(change, "key");
    for (const sibling of change.siblings) {
        const write = `${sibling.dot} ${key.toString("latin1")}`;
        if (!seen.has(write)) console.log(JSON.stringify({ key: key.toString(), ...sibling }));
        if (seen.add(write).size > rememberedWrites) seen.delete(seen.values().next().value);
    }
}

async function follow(node, { prefix, since }) {
    const client = new Client([node]); // A token is valid only at its node.
    for (;;) {
        try {
            const page = await client.request("GET", "changes", { prefix, since, wait_ms: since === "now" ? 0 : 4000 });
            page.changes.forEach(show);
            since = page.token;
        } catch (error) {
            if (![0, 503].includes(error.status)) throw error; // After 410, changes are lost: read all keys again.
            console.error(error.message);
        }
    }
}

const usage = "follow.mjs [--prefix PREFIX] [--since now|oldest]";
const [options] = commandLine(usage, { prefix: { type: "string" }, since: { type: "string", default: "now" } }, 0);
await Promise.all(new Client().nodes.map((node) => follow(node, options)));
