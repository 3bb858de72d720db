// SPDX-License-Identifier: GPL-3.0-or-later
// Checks of the JavaScript client, which examples_test.py runs by name. client_checks.py has the same ones.

import { deepEqual as equal, ok, rejects } from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { Client } from "../../../resources/examples/ring_client.mjs";
import { WriteFilter, watch } from "../../../resources/examples/ring_watch.mjs";

const client = new Client(undefined, 60_000);
const bytes = (text) => Buffer.from(text, "latin1");
const numbers = (count) => [...Array(count).keys()];

async function take(items, most = Infinity) {
    const taken = [];
    for await (const item of items) if (taken.push(item) === most) break;
    return taken;
}

const checks = {
    async ranges() {
        const keys = numbers(1010).map((number) => bytes(`mjs/r +/${1000 + number}\xff`));
        for (const part of [keys.slice(0, 1000), keys.slice(1000)])
            await client.batch(part.map((key) => ({ op: "put", key, value: key, content_type: "a/b" })));
        await client.delete(keys[5], (await client.get(keys[5])).context);
        keys.splice(5, 1);
        const items = await take(client.range("mjs/r +/"));
        equal(items.map(([key, state]) => [key, state.values[0], state.contentType]), keys.map((key) => [key, key, "a/b"]));
        equal(await take(client.keys("mjs/r", { reverse: true, limit: 1003 })), keys.slice(-1003).reverse());
        equal(await take(client.keys("mjs/r", { start: keys[3], end: keys[8] })), keys.slice(3, 8));
        equal(await take(client.keys("mjs/r", { limit: 0 })), []);
        const counts = [client.count("mjs/r"), client.count("mjs/r", { end: keys[8] }), client.count("mjs/none")];
        equal(await Promise.all(counts), [1009, 8, 0]);
        await rejects(client.count("other"), /index add/);
    },

    async batches() {
        const getAll = (keys) => client.batch(keys.map((key) => ({ op: "get", key })));
        equal(await getAll([]), []);
        await client.put("mjs/a", "", "", { contentType: "a/b" });
        await client.put("mjs/a", "2");
        const [both, absent] = await getAll(["mjs/a", "mjs/b"]);
        equal(Object.fromEntries(both.values.map((value, at) => [value, both.contentTypes[at]])), { "": "a/b", 2: undefined });
        equal(absent.values, []);
        const entries = ["mjs/b", "mjs/a"].map((key) => ({ op: "put", key, value: "é", if_none_match: "*" }));
        const [written, refused] = (await client.batch(entries).catch((error) => error)).results;
        equal([refused.status, (await client.get("mjs/b")).values[0]], [412, Buffer.from("é")]);
        await client.batch([{ op: "delete", key: "mjs/b", context: written.context }]);
        equal((await client.get("mjs/b")).values, []);
        await rejects(getAll(["a", "a"]), /same key/);
        const large = await getAll(numbers(11).map((number) => `large${number}`)); // more than one answer holds
        equal(large.map((state) => state.values[0].length), Array(11).fill(1_000_000));
    },

    async own_merges() {
        const add = (key, word) => client.update(key, (values) => [...new Set(values.join("") + word)].sort().join(""));
        for (const [key, value] of [["mjs/u", "a"], ["mjs/u", "b"], ["s/mjs", ""]])
            await client.put(key, value, "", { ttlSeconds: 3600, contentType: "a/b" });
        await client.delete("mjs/u", "");
        await add("mjs/u", "c");
        await Promise.all(["a", "b", "c"].map((word) => add("s/mjs", word)));
        for (const read of [await client.get("mjs/u"), await client.get("s/mjs")])
            equal([read.values, read.contentType, read.ttlSeconds > 3000], [[bytes("abc")], "a/b", true]);
        await client.update("mjs/u", () => [1]);
        equal((await client.get("mjs/u")).contentType, "application/json");
    },

    async merging_values() {
        await client.addToCounter("mjs/n", 2n ** 62n, { ttlSeconds: 3600 });
        equal(await client.addToCounter("mjs/n", -1), 2n ** 62n - 1n);
        await client.set("mjs/id", { id: (await client.get("mjs/n")).json });
        equal((await client.get("mjs/id")).text, `{"id":${2n ** 62n - 1n}}`);
        ok((await client.get("mjs/n")).ttlSeconds > 3000);
        await rejects(client.updateSet("mjs/n", { add: "a" }), /not a set/);
        await client.delete("mjs/n", null);
        equal(await client.addToCounter("mjs/n"), 1n);
        await client.updateSet("mjs/s", { add: ["é", "tea", bytes("\xff")] });
        await client.updateSet("mjs/s", { remove: "tea" });
        equal(JSON.parse((await client.get("mjs/s")).values[0]), ["é", { base64: "/w==" }]);
        await client.updateMap("mjs/m", { set: new Map([["a", "x"], [bytes("\xff"), bytes("")], ["n", 1]]) });
        await client.updateMap("mjs/m", { add: { n: 2 }, remove: [bytes("\xff")] });
        equal(JSON.parse((await client.get("mjs/m")).values[0]), { a: "x", n: 3 });
    },

    async lost_answers() {
        let answer;
        let done = 0n;
        const server = createServer((request, response) => request.resume().on("end", () => response.writeHead(503).end(answer)));
        await once(server.listen(0, "127.0.0.1"), "listening");
        const fresh = () => new Client([`127.0.0.1:${server.address().port}`, ...client.nodes], 60_000);
        for (answer of ["", "{}", '{"error": "quorum_not_met", "may_exist": true}']) {
            const unlucky = fresh();
            await rejects(unlucky.addToCounter("mjs/once"), { mayExist: true });
            equal(await unlucky.addToCounter("mjs/once"), ++done);
            await rejects(fresh().updateMap("mjs/fields", { add: { n: 1 } }), { mayExist: true });
            await fresh().updateMap("mjs/fields", { set: { a: "x" } });
        }
        answer = '{"error": "unavailable"}';
        equal([await fresh().addToCounter("mjs/once"), (await client.get("mjs/fields")).values], [4n, [bytes('{"a":"x"}')]]);
        server.close();
    },

    async idle_watch() {
        const poll = (options) => new Client(undefined, 0).request("GET", "changes", { prefix: "mjs/", ...options });
        const { token } = await poll({ since: "now" });
        const [changes, unused] = [await watch(client, "mjs/"), await watch(client, "mjs/none")];
        const [defaultPoll, nothing] = [poll({ since: token }), take(unused)];
        equal((await poll({ since: token, wait_ms: 6200 })).changes, []);
        const key = bytes("mjs/\xff");
        await client.delete(key, (await client.put(key, "", "", { contentType: "a/b" })).context);
        const seen = (await take(changes, 2)).map((each) => [each.key, each.value, each.contentType, each.superseded]);
        equal(seen, [[key, bytes(""), "a/b", false], [key, undefined, undefined, false]]);
        ok((await defaultPoll).token);
        unused.close();
        equal(await nothing, []);
    },

    async slow_reader() {
        const changes = await watch(client, "mjs/");
        for (const number of numbers(20)) await client.put(`mjs/${number}`, "x".repeat(300_000));
        await rejects(take(changes, 20), /too_far_behind/);
    },

    write_filter() {
        const seen = new WriteFilter(10_000);
        function superseded(key, counter) {
            const sibling = { dot: `a:${counter}`, clock: { a: counter }, written_ms: 1, value: "" };
            return seen.newIn({ key, siblings: [sibling] }).map((change) => change.superseded);
        }
        equal([2, 2, 1, 3].map((counter) => superseded("k", counter)), [[false], [], [true], [false]]);
        for (const number of numbers(100)) equal([superseded(String(number), 1), superseded("k", 3)], [[false], []]);
        equal(superseded("0", 1), [false]);
        const join = { dot: "a:1", written_ms: 1, value: "1", content_type: "application/vnd.ringmaster.counter+json" };
        const joins = [1, 3, 3, 2].map((b) => seen.newIn({ key: "n", siblings: [{ ...join, clock: { a: 1, b } }] }));
        equal(joins.map((changes) => changes.map((change) => change.superseded)), [[false], [false], [], [true]]);
    },
};

for (const name of process.argv.slice(2)) await checks[name]();
