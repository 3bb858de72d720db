#!/usr/bin/env node
// SPDX-License-Identifier: GPL-3.0-or-later
// Prints each write of the cluster as a line of JSON.

import { once } from "node:events";
import { commandLine } from "./command_line.mjs";
import { Client } from "./ring_client.mjs";
import { watch } from "./ring_watch.mjs";

const usage = "follow.mjs [--prefix PREFIX] [--since now|oldest]";
const [{ prefix, since }] = commandLine(usage, { prefix: { type: "string" }, since: { type: "string", default: "now" } }, 0);
const changes = await watch(new Client(), prefix, { since, onOutage: (error) => console.error(error.message) });
for await (const { key, sibling } of changes) {
    if (!process.stdout.write(`${JSON.stringify({ key: key.toString(), ...sibling })}\n`)) await once(process.stdout, "drain");
}
