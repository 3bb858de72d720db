// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the calls of verbs_of_clients.py with the client for JavaScript. Each line of the input names a call. The line that
// answers it has the seconds, and a result that is true if the call was right.
import { randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import { Client } from "../../../resources/clients/javascript/ring_client.mjs";
import { watch } from "../../../resources/clients/javascript/ring_watch.mjs";

const [url, strict, listed, listedKeys, page] = process.argv.slice(2);
const client = new Client(url);

const areValues = (states, count, value) =>
    states.length === count && states.every((state) => state.value.length === value.length);

const calls = {
    get: async ({ key }, value) => areValues([await client.get(key)], 1, value),
    set: async ({ key }, value) => Boolean((await client.set(key, value)).context),
    put: async ({ key }, value) => Boolean((await client.put(key, value)).context),
    "put with a context": async ({ key, context }, value) => Boolean((await client.put(key, value, context)).context),
    delete: async ({ key }) => Boolean((await client.delete(key)).context),
    update: async ({ key }, value) => (await client.update(key, () => value)) === value,
    "batch of gets, for each": async ({ keys }, value) =>
        areValues(await client.batch(keys.map((key) => ({ op: "get", key }))), keys.length, value),
    "batch of puts, for each": async ({ keys }, value) =>
        (await client.batch(keys.map((key) => ({ op: "put", key, value })))).length === keys.length,
    increment: async ({ key }) => (await client.increment(strict + key)) > 0,
    "add to a counter": async ({ key }) => (await client.addToCounter(key)) > 0,
    "update of a set": async ({ key }) => (await client.updateSet(key, { add: ["new"] })) === undefined,
    "update of a map": async ({ key }) => (await client.updateMap(key, { add: { n: 1 } })) === undefined,
    "range, for each item": async (_, value) =>
        areValues(await Array.fromAsync(client.range(listed, { limit: Number(page) }), ([, state]) => state), Number(page), value),
    keys: async () => (await Array.fromAsync(client.keys(listed))).length === Number(listedKeys),
    count: async () => (await client.count(listed)) === Number(listedKeys),
    "watch from its start to the oldest change": async (_, value) => {
        for await (const change of await watch(client, listed, { since: "oldest" })) return change.value.length === value.length;
    },
};

// Node.js compiles code only once it has run often.
for (let count = 0; count < 1000; ++count) await client.get("absent");

for await (const line of createInterface({ input: process.stdin })) {
    const [name, size, given] = JSON.parse(line);
    const value = Buffer.from(randomBytes(size).toString("base64url").slice(0, size));
    const began = performance.now();
    const result = await calls[name](given, value).catch(String);
    console.log(JSON.stringify({ seconds: (performance.now() - began) / 1000, result }));
}
