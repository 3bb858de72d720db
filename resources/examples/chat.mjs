#!/usr/bin/env node
// SPDX-License-Identifier: GPL-3.0-or-later
// Says something in a room. Without a text, shows the room's last 20 messages and then each new one.

import { randomUUID } from "node:crypto";
import { commandLine } from "./command_line.mjs";
import { Client } from "./ring_client.mjs";
import { watch } from "./ring_watch.mjs";

const historyLength = 20;
const noIndex = "The chat needs one index for all its rooms. Make it with: ringctl index add chat/";

// A key is chat/ROOM/NUMBER/ID. The number puts a reply after its question, whatever the clocks say.
async function say(client, room, text) {
    const { value: last } = await client.keys(room, { reverse: true, limit: 1 }).next();
    const number = last ? Number(last.toString().split("/")[2]) + 1 : 1;
    const key = `${room}${String(number).padStart(12, "0")}/${randomUUID()}`;
    await client.put(key, text, "", { contentType: "text/plain; charset=utf-8" });
}

const show = (value) => console.log(value.toString().replace(/\p{Cc}/gu, " "));

async function listen(client, room) {
    const changes = await watch(client, room); // The watch begins before the range, so no message falls between them.
    const history = [];
    for await (const [key, state] of client.range(room, { reverse: true, limit: historyLength })) history.unshift({ key, state });
    for (const { state } of history) show(state.values[0]);
    const recent = []; // A retry may store a message twice.
    for await (const { key, value } of changes) {
        const isOlder = history.length === historyLength && key.compare(history[0].key) < 0; // from a node that has returned
        if (!value || isOlder || [...history, ...recent].some((shown) => shown.key.equals(key))) continue;
        if (recent.push({ key }) > 1000) recent.shift();
        show(value);
    }
}

const [, room, ...words] = commandLine("chat.mjs ROOM [TEXT...]", {}, 1, Infinity);
if (room.includes("/")) throw new Error("The name of a room cannot have a slash.");
try {
    if (words.length > 0) await say(new Client(), `chat/${room}/`, words.join(" "));
    else await listen(new Client(), `chat/${room}/`);
} catch (error) {
    const message = error.answer?.message ?? error.message;
    throw new Error(message.includes("index add") ? noIndex : message, { cause: error });
}
