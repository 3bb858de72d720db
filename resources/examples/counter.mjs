#!/usr/bin/env node
// SPDX-License-Identifier: GPL-3.0-or-later
// Counts on a strict key, and prints each sum.

import { commandLine } from "./command_line.mjs";
import { Client } from "./ring_client.mjs";

const [{ times }, key] = commandLine("counter.mjs KEY [--times N]", { times: { type: "string", default: "1" } }, 1);
const client = new Client();
for (let left = BigInt(times); left > 0; --left) console.log(String(await client.increment(key)));
