// SPDX-License-Identifier: GPL-3.0-or-later
import { deepEqual, equal, match } from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import test from "node:test";
import { generateApi } from "swagger-typescript-api";

test("a client made from /openapi.json writes and reads a key", async () => {
    const [baseUrl] = process.env.RINGCTL_URL.split(",");
    await generateApi({ url: `${baseUrl}/openapi.json`, output: resolve("generated"), fileName: "Api.ts", toJS: true, silent: true });
    writeFileSync("generated/package.json", '{"type": "module"}');
    const { api } = new (await import("./generated/Api.js")).Api({ baseUrl });
    const { context } = (await api.putValue("greeting", "hello")).data;
    await api.putValue("greeting", "hello again", { ttl_s: 600 }, { headers: { "X-Ring-Context": context } });
    deepEqual((await api.getValue("greeting")).data.siblings.map((each) => each.value), ["hello again"]);
    equal((await api.getMembers()).data.members.length, 3);

    const bytes = Uint8Array.from({ length: 256 }, (_, byte) => byte);
    await api.uploadFile("logo", { file: new File([bytes], "logo.png", { type: "image/png" }) });
    const read = await api.getRaw("logo");
    deepEqual([new Uint8Array(await read.arrayBuffer()), read.headers.get("Content-Type")], [bytes, "image/png"]);
    match(readFileSync("generated/Api.d.ts", "utf8"), /putValue: \(\s*key: string,\s*data: string,/);
});
