// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the calls of client_packages_test.py with the installed JavaScript client. client_driver.py does the same.
// It reads one list of calls a line, and prints their outcomes. client_cases.py describes both.

import { readSync, writeSync } from "node:fs";
import { Client, RingError } from "ringmaster-client";
import { watch } from "ringmaster-client/watch";

let context, client, changes;
const forms = {
    $bytes: (hex) => Buffer.from(hex, "hex"),
    $context: () => context,
    $function: (result) => () => result,
    $nan: () => NaN,
    $set: (items) => new Set(items),
};
const argumentsBeforeOptions = { connect: 1, put: 3, add_to_counter: 2 };

const camelCase = (name) => (name === "ttl_s" ? "ttlSeconds" : name.replace(/_(.)/g, (_, letter) => letter.toUpperCase()));

function decoded(_, given) {
    const [name] = Object.keys(given ?? {});
    return name in forms ? forms[name](given[name]) : given;
}

async function shown(result, field) {
    if (result?.contentTypes) {
        context = result.context;
        return field ? shown(result[camelCase(field)]) : null;
    }
    if (Buffer.isBuffer(result)) return { $bytes: result.toString("hex") };
    if (typeof result === "bigint") return Number(result);
    if (!Array.isArray(result) && !result?.[Symbol.asyncIterator]) return result ?? null;
    const items = [];
    for await (const each of result) items.push(await shown(each, field));
    return items;
}

async function perform(name, given, { patience_s, ...named }) {
    const options = Object.fromEntries(Object.entries(named).map(([each, value]) => [camelCase(each), value]));
    if (patience_s !== undefined) options.patienceMs = typeof patience_s === "number" ? 1000 * patience_s : patience_s;
    const all = [...given];
    if (Object.keys(options).length > 0) all[Math.max(given.length, argumentsBeforeOptions[name] ?? 0)] = options;
    if (name === "connect") {
        client = new Client(...all);
    } else if (name === "watch") {
        changes = await watch(client, ...all);
    } else if (name === "next_change") {
        const { key, value } = (await changes.next()).value;
        return [key, value];
    } else {
        return client[camelCase(name)](...all);
    }
}

async function outcome(call) {
    try {
        return await shown(await perform(call.name, call.arguments, call.options), call.field);
    } catch (error) {
        if (error instanceof RingError) return { status: error.status, may_exist: error.mayExist };
        if (error instanceof TypeError || error instanceof SyntaxError) return { refused: error.message };
        throw error;
    }
}

// Blocks the event loop, as a busy program does. So the client has not yet heard that a kept connection has ended.
function readLine() {
    const piece = Buffer.alloc(1 << 16);
    let line = "";
    while (!line.endsWith("\n")) {
        const length = readSync(0, piece);
        if (length === 0) return undefined;
        line += piece.toString("ascii", 0, length);
    }
    return line;
}

for (let line = readLine(); line; line = readLine())
    writeSync(1, `${JSON.stringify(await Promise.all(JSON.parse(line, decoded).map(outcome)))}\n`);
changes?.close();
