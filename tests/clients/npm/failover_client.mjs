// SPDX-License-Identifier: GPL-3.0-or-later
// Uses ioredis or node-redis with the settings of the manual; see tests/cluster/usage/failover.py.

import { readFileSync } from "node:fs";
import Redis from "ioredis";
import { createSentinel } from "redis";

const [library, json] = process.argv.slice(2);
const { sentinels: addresses, ca, username, password } = JSON.parse(json);
const sentinels = addresses.map(([host, port]) => ({ host, port }));
const tls = ca && { ca: readFileSync(ca) };
const report = (error) => console.log(String(error));

function ioredis() {
    const closed = tls && {
        username, password, tls, enableTLSForSentinelMode: true,
        sentinelUsername: username, sentinelPassword: password, sentinelTLS: tls,
    };
    const timeouts = { connectTimeout: 2000, socketTimeout: 2000, sentinelCommandTimeout: 2000 };
    return new Redis({ name: "ringmaster", sentinels, ...timeouts, ...closed }).on("error", report);
}

function nodeRedis() {
    const socket = { socketTimeout: 1000, connectTimeout: 1000, ...(tls && { tls: true, ...tls }) };
    const options = { username, password, pingInterval: 500, socket };
    return createSentinel({
        name: "ringmaster", sentinelRootNodes: sentinels, nodeClientOptions: options, sentinelClientOptions: options,
    }).on("error", report).connect();
}

const client = await (library === "ioredis" ? ioredis() : nodeRedis());
for (let number = 0; ; ++number) {
    try {
        const node = (await client.info()).match(/^node:(\S+)/m)[1];
        await client.set(library, String(number));
        if (await client.get(library) === String(number))
            console.log("served by", node);
    } catch (error) {
        report(error);
    }
}
