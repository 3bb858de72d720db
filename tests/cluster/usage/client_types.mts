// SPDX-License-Identifier: GPL-3.0-or-later
// packaging/lint compiles this file: the types of the JavaScript client must take these calls, and refuse the marked ones.

import { Client, RingError } from "../../../resources/clients/javascript/ring_client.mjs";
import { watch } from "../../../resources/clients/javascript/ring_watch.mjs";

const client = new Client(["db1:8101"], { ca: "ca.crt", user: "ann", password: "secret" });
await client.set("order", { lines: [1] }, { ttlSeconds: 60 });
const read = await client.get("order");
read.text satisfies string | undefined;
await client.put(Buffer.from("order"), "text", read.context, { contentType: "a/b" });
(await client.update("cart", (values) => values.map(String))) satisfies string[];
(await client.addToCounter("likes", 2n)) satisfies bigint;
await client.updateMap("user", { set: new Map([["name", "Ada"]]), add: { visits: 1 } });
await client.delete("order").catch((error) => error instanceof RingError && error.mayExist);
for await (const [key, state] of client.range("a/", { limit: 1 })) key.equals(state.values[0]);
for await (const change of await watch(client, "a/")) change.value satisfies Buffer | undefined;

// @ts-expect-error: an unknown option
await client.set("k", "v", { ttlS: 60 });
// @ts-expect-error: no value
await client.set("k", null);
// @ts-expect-error: options in place of the context
await client.put("k", "v", { ttlSeconds: 60 });
// @ts-expect-error: a context that is missing by a slip
await client.delete("k", undefined);
